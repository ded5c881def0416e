package io.memberlist.simulator.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.channel.LateShutdown;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that has left, has no channel, and outlives its application's work. */
class LateShutdownTest {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itHearsOfANewcomerMinutesAfterItsLeaveOnlyIfAskedTo(boolean asked) {
    var sim = SimCluster.of(1).nodes(4).improved().off();
    var deployment = new Deployment(sim, instance -> {});
    var stopping = deployment.launch(sim.node(0)).memberlist();
    deployment.launch(sim.node(1));
    deployment.launch(sim.node(2));
    sim.awaitConverged(Duration.ofMinutes(1));
    if (asked) {
      LateShutdown.keepMembersCurrent(stopping);
    }
    stopping.leave(Duration.ofSeconds(5));
    sim.run(Duration.ofMinutes(3));

    // It knows no address of the node that has left, so only polling can tell that one of it.
    var newcomer = sim.node(3);
    newcomer.start();
    newcomer.join(sim.node(1));
    sim.run(Duration.ofSeconds(3));

    assertThat(stopping.node(newcomer.name()).isPresent()).isEqualTo(asked);
  }
}
