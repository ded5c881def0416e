package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.test.TestApplication;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prometheus drops all targets that an answer with status 200 lacks. */
@Tag("long")
@Tag("sockets")
class UnjoinedTargetsTest {

  private static final String PATH = "/actuator/memberlist/prometheus";
  private static final AtomicReference<String> seed = new AtomicReference<>();

  static class ChangingSeed implements SeedProvider {
    @Override
    public List<String> seeds() {
      return List.of(seed.get());
    }
  }

  @Test
  void targetsAreListedOnlyWhileTheInstanceKnowsItsCluster() {
    var config = Config.local().name("other").label("other").bindAddr("127.0.0.1").bindPort(0);
    try (var stranger = Memberlist.create(config.build())) {
      seed.set(stranger.localNode().addressText());
      try (var application =
          TestApplication.startLean(
              List.of(ChangingSeed.class),
              "management.endpoint.memberlist.access=unrestricted",
              "memberlist.join.retry.delay=50ms",
              "memberlist.join.retry.max-delay=100ms",
              "memberlist.join.retry.jitter=0")) {
        assertThat(application.get(PATH).status()).isEqualTo(503);

        seed.set(application.seed());
        await().until(() -> application.get(PATH).text().contains(":" + application.port()));

        application.post("/actuator/memberlist/leave", "{}");
        assertThat(application.get(PATH).status()).isEqualTo(503);
      }
    }
  }
}
