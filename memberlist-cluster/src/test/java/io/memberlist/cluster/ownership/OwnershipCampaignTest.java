package io.memberlist.cluster.ownership;

import static io.memberlist.simulator.campaign.Fault.KILL;
import static io.memberlist.simulator.campaign.Fault.NODE_RESTART;
import static io.memberlist.simulator.campaign.Fault.PAUSE;
import static io.memberlist.simulator.campaign.Fault.POWER_OFF;
import static io.memberlist.simulator.campaign.Fault.ROLLING_RESTART;
import static io.memberlist.simulator.campaign.Fault.STOP;
import static io.memberlist.simulator.campaign.Fault.WRONG_CLOCKS;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.cluster.Ownership;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.ApplicationCampaign;
import io.memberlist.simulator.campaign.Fault;
import io.memberlist.simulator.campaign.Instance;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No key has two owners while no living member is declared dead and changes reach all within the
 * delay of a takeover. {@code -Dcampaigns=1000} runs more seeds, from {@code -Dfirst.seed} on.
 */
@Tag("long")
class OwnershipCampaignTest {

  private static final int MOST_NODES = 8;
  private static final Duration DELAY = Duration.ofSeconds(1);

  private static final Set<Fault> OF_PROCESSES =
      EnumSet.of(KILL, POWER_OFF, STOP, ROLLING_RESTART, NODE_RESTART, PAUSE, WRONG_CLOCKS);

  static LongStream seeds() {
    long first = Long.getLong("first.seed", 1);
    return LongStream.range(first, first + Long.getLong("campaigns", 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noKeyHasTwoOwnersWithinThePromise(long seed) {
    var faults = seed % 2 == 0 ? OF_PROCESSES : EnumSet.allOf(Fault.class);
    int minMembers = seed % 3 == 0 ? 2 : 1;

    ApplicationCampaign.run(seed, MOST_NODES, faults, cluster -> new Promise(cluster, minMembers));
  }

  @Test
  void theCheckFindsInstancesThatActOnTheirOwnViewAtOnce() {
    assertThatThrownBy(() ->
            LongStream.rangeClosed(1, 12)
                .forEach(s -> ApplicationCampaign.run(s, MOST_NODES, OF_PROCESSES, Hasty::new)))
        .hasStackTraceContaining("a key or a shard has two owners");
  }

  @Test
  void theCheckFindsInstancesThatDisagreeWithoutAReason() {
    assertThatThrownBy(() -> ApplicationCampaign.run(2, MOST_NODES, Set.of(), Deaf::new))
        .hasStackTraceContaining("a key or a shard has two owners");
  }

  /** The planted fault: an instance waits neither for a confirmation nor for the delay. */
  private static final class Hasty extends Promise {
    Hasty(SimCluster cluster) {
      super(cluster, 1);
    }

    @Override
    boolean owns(Instance instance, String key) {
      return of(instance).ownerOf(key).filter(n -> n.name().equals(instance.name())).isPresent();
    }
  }

  /** The planted fault: an instance never hears that another one has come. */
  private static final class Deaf extends Promise {
    Deaf(SimCluster cluster) {
      super(cluster, 1);
    }

    @Override
    public void launch(Instance instance) {
      var builder = Ownership.builder(instance.memberlist(), "shop");
      processes.put(instance, builder.candidates((application, member) -> false).build());
    }
  }

  /**
   * Fails on two owners, unless a condition of the promise has been broken just before. The member
   * lists and the faults decide that, because a fault of ownership must not excuse itself.
   */
  private static class Promise extends Tenants {

    private final int minMembers;
    private final Map<List<Instance>, Long> behindSince = new HashMap<>();
    private long brokenAt = -DELAY.toNanos();

    /** Whether a fault may have held up messages between members that list each other. */
    private boolean obstructed;

    Promise(SimCluster cluster, int minMembers) {
      super(cluster, builder -> builder.takeoverDelay(DELAY).minMembers(minMembers));
      this.minMembers = minMembers;
    }

    @Override
    public void faultBegins(Fault fault) {
      obstructed |= !OF_PROCESSES.contains(fault);
    }

    /** A paused instance owns nothing, so what it has missed excuses nothing. */
    @Override
    public void check() {
      long now = cluster.clock().now();
      var acting = running().stream().filter(each -> !each.stalled()).toList();
      behindSince.keySet().removeIf(pair -> !acting.containsAll(pair));
      for (var observer : acting) {
        for (var subject : acting) {
          var pair = List.of(observer, subject);
          if (!isBehind(observer, subject)) {
            behindSince.remove(pair);
          } else if (now - behindSince.computeIfAbsent(pair, key -> now)
                  >= DELAY.toNanos() - 2 * CHECK_INTERVAL.toNanos()
              || observer.machine().sees(subject.machine()) == NodeState.DEAD) {
            brokenAt = now;
          }
        }
      }
      super.check();
    }

    private boolean isBehind(Instance observer, Instance subject) {
      var address = subject.memberlist().node(subject.name()).map(Node::address);
      var listed = observer.memberlist().node(subject.name()).filter(n -> !n.state().deadOrLeft());
      return (!subject.stopping() && !listed.map(Node::address).equals(address))
          || (obstructed && lists(observer, subject) != lists(subject, subject));
    }

    private boolean lists(Instance observer, Instance subject) {
      for (var node : of(observer).instances()) {
        if (node.name().equals(subject.name())) {
          return true;
        }
      }
      return false;
    }

    @Override
    void foundTwoOwners() {
      if (cluster.clock().now() - brokenAt >= DELAY.toNanos()) {
        throw new AssertionError("a key or a shard has two owners");
      }
    }

    @Override
    public void checkAtEnd() {
      if (running().size() >= minMembers) {
        assertSettled();
      }
    }
  }
}
