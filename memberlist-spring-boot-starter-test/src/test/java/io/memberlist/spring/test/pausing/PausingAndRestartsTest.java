package io.memberlist.spring.test.pausing;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.channel.Gap;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.test.pausing.PausingShop.Catalogue;
import io.memberlist.spring.test.pausing.PausingShop.Listeners;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;

/** Only the pause of a test without seeds goes unreported. Any other restart can miss messages. */
class PausingAndRestartsTest {

  private static ConfigurableApplicationContext start(String seeds) {
    return new SpringApplicationBuilder(PausingShop.class)
        .run(
            "--spring.application.name=shop",
            "--memberlist.cache-eviction.enabled=true",
            "--memberlist.leave.propagation-delay=0",
            "--memberlist.join.seeds=" + seeds);
  }

  private static void awaitNoticeOfOneRestart(ConfigurableApplicationContext context) {
    await()
        .atMost(ofSeconds(30))
        .untilAsserted(() -> {
          assertThat(context.getBean(Listeners.class).missed)
              .extracting(ClusterEventsMissedEvent::getCause)
              .containsExactly(Gap.Cause.RESTARTED);
          assertThat(context.getBean(CacheManager.class).getCache("countries").get("NZ")).isNull();
        });
  }

  @Test
  void aTestsOwnRestartAfterAPauseIsReported() {
    try (var context = start("")) {
      context.pause();
      context.restart();

      context.stop();
      context.start();

      awaitNoticeOfOneRestart(context);
    }
  }

  @Test
  void thePauseOfATestWithSeedsIsReported() {
    try (var seed = start("");
        var context = start(seed.getBean(Memberlist.class).localNode().addressText())) {
      context.pause();
      context.restart();

      awaitNoticeOfOneRestart(context);
    }
  }

  /** Such notices are limited to one a second, by a timer that the stopping node drops. */
  @Test
  void droppedEventsAreReportedBeforeAndAfterAPause() {
    try (var context = start("")) {
      dropEvents(context);

      context.pause();
      context.restart();

      dropEvents(context);
    }
  }

  private static void dropEvents(ConfigurableApplicationContext context) {
    var listeners = context.getBean(Listeners.class);
    var publisher = context.getBean(ClusterEventPublisher.class);
    listeners.missed.clear();
    var megabyte = new Catalogue("x".repeat(1_000_000));
    listeners.mayReadCatalogues = new CompletableFuture<>();
    Collections.nCopies(40, megabyte).forEach(publisher::publish);
    listeners.mayReadCatalogues.complete(null);
    await().atMost(ofSeconds(30)).until(() -> !listeners.missed.isEmpty());
    assertThat(listeners.missed).allMatch(notice -> notice.getCause() == Gap.Cause.DROPPED);
  }

  @Test
  void aNodeThatATestHasStoppedRunsAgainAfterAPause() {
    try (var context = start("")) {
      var node = context.getBean(Memberlist.class);
      node.shutdown();

      context.pause();
      context.restart();

      assertThat(node.status()).isEqualTo(Memberlist.Status.RUNNING);
    }
  }
}
