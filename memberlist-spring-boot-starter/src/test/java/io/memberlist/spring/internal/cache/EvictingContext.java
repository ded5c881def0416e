package io.memberlist.spring.internal.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Gives each test a context that shares the cache "prices", and notes what it sends. */
abstract class EvictingContext {

  final List<Object> sent = new ArrayList<>();
  final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

  void start(Class<?>... beans) {
    Evictions.share(context, Set.of("prices"), sent);
    context.register(beans);
    context.refresh();
  }

  @AfterEach
  void close() {
    context.close();
  }
}
