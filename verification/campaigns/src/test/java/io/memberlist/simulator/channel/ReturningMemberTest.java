package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member returns under its name, when a distant member is the last to remember its leave. */
class ReturningMemberTest {

  private static final int REMEMBERS = 1;
  private static final int RETURNS = 2;
  private static final int ENDS_NEXT = 3;

  private final SimCluster sim = SimCluster.of(1).nodes(4).improved().off();
  private final Deployment deployment = new Deployment(sim, this::listen);
  private final List<Gap> gaps = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private void listen(Instance instance) {
    var handler =
        new ChannelHandler() {
          @Override
          public void received(String sender, byte[] message) {}

          @Override
          public void missed(Gap gap) {
            gaps.add(gap);
          }
        };
    instance.memberlist().channel("prices", handler);
  }

  private Instance instance(int machine) {
    return deployment.instances().get(machine);
  }

  private void leaveAndReturn(boolean elsewhere) {
    sim.observe(
        new NodeObserver() {
          @Override
          public void log(long now, SimNode node, LogEvent line) {
            if (line.level() == LogEvent.Level.WARN) {
              warnings.add(node.name() + ": " + line);
            }
          }
        });
    sim.nodes().forEach(deployment::launch);
    sim.run(ofSeconds(5));
    var returning = sim.node(RETURNS);
    sim.network().distance(REMEMBERS, RETURNS, ofMillis(2));
    deployment.stop(instance(RETURNS));
    sim.run(ofSeconds(5));
    instance(0).memberlist().forget(returning.name());
    instance(ENDS_NEXT).memberlist().forget(returning.name());
    if (elsewhere) {
      returning.move(sim.newAddress());
    }
    deployment.launch(returning);
    sim.awaitConverged(ofSeconds(3));
  }

  @ParameterizedTest(name = "at another address: {0}")
  @ValueSource(booleans = {true, false})
  void theNextLeaveIsNoGapAndNothingWarns(boolean elsewhere) {
    leaveAndReturn(elsewhere);

    deployment.stop(instance(ENDS_NEXT));
    sim.run(ofSeconds(15));

    assertThat(gaps).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest(name = "at another address: {0}")
  @ValueSource(booleans = {true, false})
  void aCrashIsStillAGapForAllThree(boolean elsewhere) {
    leaveAndReturn(elsewhere);

    deployment.kill(instance(ENDS_NEXT));
    sim.run(ofSeconds(15));

    assertThat(gaps).extracting(Gap::sender).hasSize(3).containsOnly(instance(ENDS_NEXT).name());
  }
}
