package io.memberlist.spring.internal.cache;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Gives a context with a node of its own the beans of {@code memberlist.cache-eviction}. */
public final class CacheSharing {

  private CacheSharing() {}

  public static void enable(AnnotationConfigApplicationContext context) {
    TestPropertyValues.of("memberlist.cache-eviction.enabled=true").applyTo(context);
    context.register(MemberlistCacheEvictionAutoConfiguration.Caches.class);
  }
}
