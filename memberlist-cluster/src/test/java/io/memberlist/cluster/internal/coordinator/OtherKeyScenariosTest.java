package io.memberlist.cluster.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An instance cannot join, because its seed answers in another key. */
class OtherKeyScenariosTest extends Scene {

  private boolean searching = true;
  private boolean keptOut;

  private App start() {
    var app = app("a", builder -> builder.joinWait(Duration.ofSeconds(20), () -> searching));
    app.coordinator.election().prolongJoinWaitWhile(() -> keptOut);
    return app;
  }

  @Test
  void theWaitForTheJoinCountsFromTheLastSuchAnswer() {
    var app = start();
    keptOut = true;
    pass(3_600_000);
    assertThat(app.coordinator.isCoordinator()).isFalse();

    keptOut = false;

    assertThat(app.untilCoordinator()).isBetween(19_700L, 20_300L);
  }

  @Test
  void aJoinThroughAnotherSeedEndsIt() {
    var app = start();
    keptOut = true;
    pass(60_000);

    searching = false;

    assertThat(app.untilCoordinator()).isLessThan(2300);
  }

  @Test
  void aWaitThatIsOverDoesNotBeginAgain() {
    var app = start();
    app.untilCoordinator();

    keptOut = true;
    app.coordinator.addJob(JOB, "cron");
    app.due(1);
    pass(1000);

    assertThat(ran).containsExactly("a 1");
  }
}
