package io.memberlist.spring.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.server.WebSession;
import org.springframework.web.server.session.DefaultWebSessionManager;

/** What the advice leaves out, because it is in order or not the application's business. */
class AdviceTest {

  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  private final List<String> unshared = new ArrayList<>();

  @EnableScheduling
  static class Library {
    @Scheduled(cron = "0 0 2 29 2 *")
    void cleanUp() {}
  }

  @AfterEach
  void close() {
    context.close();
  }

  private Advice advice(String... properties) {
    TestPropertyValues.of("spring.application.name=shop", "memberlist.trusted-network=true")
        .and(properties)
        .applyTo(context);
    context.refresh();
    var advice = new Advice(Memberlist.of(Config.lan().name("a").build()), context, () -> unshared);
    advice.secondInstanceAppeared();
    return advice;
  }

  @Test
  void aLongListOfCachesIsShortened() {
    unshared.addAll(List.of("a", "b", "c", "d", "e", "f", "g"));

    assertThat(advice().items())
        .singleElement()
        .matches(item -> item.text().endsWith(": a, b, c, d, e and 2 more."))
        .matches(item -> item.remedy().contains("memberlist.cache-eviction.enabled=true"));
  }

  @Test
  void theScheduledMethodsOfLibrariesAreNotNamed() {
    AutoConfigurationPackages.register(context, "com.acme.shop");
    context.register(Library.class);

    assertThat(advice().items()).isEmpty();
  }

  @Test
  void sessionsOfSpringSessionAreNotInMemory() {
    context.registerBean("springSessionRepositoryFilter", Object.class, Object::new);
    var advice = advice();

    advice.servletSessionCreated();

    assertThat(advice.items()).isEmpty();
  }

  @Test
  void reactiveSessionsCountOnceThereIsOne() {
    var manager = new DefaultWebSessionManager();
    context.registerBean("webSessionManager", DefaultWebSessionManager.class, () -> manager);
    var advice = advice();
    assertThat(advice.items()).isEmpty();

    manager
        .getSessionStore()
        .createWebSession()
        .doOnNext(WebSession::start)
        .flatMap(WebSession::save)
        .block();

    assertThat(advice.items()).map(Advice.Item::id).containsExactly("sessions");
  }

  @Test
  void aMistakeInItsPropertiesFailsNothing() {
    assertThat(advice("memberlist.advice.caches=perhaps").items()).isEmpty();
  }
}
