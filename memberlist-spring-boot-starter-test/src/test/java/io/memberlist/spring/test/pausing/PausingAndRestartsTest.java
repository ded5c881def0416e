package io.memberlist.spring.test.pausing;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.channel.Gap;
import io.memberlist.spring.cluster.ClusterEventsMissedEvent;
import io.memberlist.spring.test.pausing.PausingShop.Listeners;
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
        .untilAsserted(
            () -> {
              assertThat(context.getBean(Listeners.class).missed)
                  .extracting(ClusterEventsMissedEvent::getCause)
                  .containsExactly(Gap.Cause.RESTARTED);
              assertThat(context.getBean(CacheManager.class).getCache("countries").get("NZ"))
                  .isNull();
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
