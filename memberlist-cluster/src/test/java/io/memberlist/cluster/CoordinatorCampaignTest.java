package io.memberlist.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.ApplicationCampaign;
import io.memberlist.simulator.campaign.Fault;
import io.memberlist.simulator.campaign.Instance;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cron jobs under random faults. {@code -Dcoordinator.campaigns} sets the number of seeds, and
 * {@code -Dcoordinator.first} the first. Negative seeds have zones.
 */
@Tag("long")
class CoordinatorCampaignTest {

  /** Instances that start apart can each be a coordinator, so only the time of faults counts. */
  private static final long FIRST_FAULT_SECOND = 30;

  static LongStream seeds() {
    long first = Long.getLong("coordinator.first", -1);
    return LongStream.range(first, first + Long.getLong("coordinator.campaigns", 8));
  }

  /** The jobs, and what the member lists allowed their instances to know. */
  private static final class Watched extends CronJobs {
    private final boolean majority;

    /** Each instance with one that it has listed while both were running. */
    private final Set<List<Instance>> met = new HashSet<>();

    private long wholeAt;

    /** Whether an instance was missing from another's list for more than half a second. */
    boolean split;

    Watched(SimCluster cluster, boolean majority) {
      super(cluster, (i, b) -> b.minMembers(majority ? cluster.size() / 2 + 1 : 1));
      this.majority = majority;
    }

    @Override
    public void check() {
      super.check();
      boolean early = now() < FIRST_FAULT_SECOND * SECOND;
      longestOverlapNanos = early ? 0 : longestOverlapNanos;
      if (!majority) {
        wholeAt = noteWhoListsWhom() || early ? now() : wholeAt;
        split |= now() - wholeAt > SECOND / 2;
      }
    }

    /** Returns whether all instances that are not stopping list each other. */
    private boolean noteWhoListsWhom() {
      var running = coordinators.keySet().stream().filter(Instance::running).toList();
      boolean whole = true;
      for (var one : running) {
        var names = one.memberlist().members().stream().map(Node::name).toList();
        for (var other : running) {
          if (names.contains(other.name())) {
            met.add(List.of(one, other));
          } else {
            whole &= one.stopping() || other.stopping();
          }
        }
      }
      return whole;
    }

    /** Without a majority, an instance that has not joined is a side of its own. */
    private boolean ranOnTwoSides(Due due) {
      var on = runs.stream().filter(run -> run.due().equals(due)).map(Run::on).toList();
      return !majority && on.size() == 2 && !met.contains(List.of(on.get(1), on.get(0)));
    }

    @Override
    public void checkAtEnd() {
      assertThat(ranTwice())
          .noneMatch(due -> due.second() >= FIRST_FAULT_SECOND && !(split && ranOnTwoSides(due)));
      long running = coordinators.keySet().stream().filter(Instance::running).count();
      if (running > (majority ? cluster.size() / 2 : 0)) {
        assertThat(acting()).hasSize(1);
        assertThat(named()).containsExactly(Optional.of(acting().get(0).name()));
      }
    }
  }

  private static Watched run(long seed, Set<Fault> faults, boolean majority) {
    return ApplicationCampaign.run(seed, 6, faults, cluster -> new Watched(cluster, majority));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @ValueSource(
      longs = {
        22, // Both of two instances are replaced within 30 ms.
        159, // The only instance that saw a due time stops within its settle time.
        836 // The coordinator leaves while it answers the join of the only other instance.
      })
  void inRollingRestartsEveryDueTimeRunsOnce(long seed) {
    var jobs = run(seed, EnumSet.of(Fault.ROLLING_RESTART), false);

    assertThat(jobs.longestOverlapNanos).isZero();
    // A coordinator cannot hand over to an instance that it does not list.
    var excused = jobs.split ? jobs.reported() : Set.<CronJobs.Due>of();
    assertThat(jobs.neverRan(FIRST_FAULT_SECOND))
        .filteredOn(due -> !excused.contains(due))
        .isEmpty();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @ValueSource(longs = {34, 39, 87}) // The coordinator ends before it lists one that has moved.
  void inCrashesNothingRunsTwiceAndSurvivorsReportWhatIsSkipped(long seed) {
    var jobs = run(seed, EnumSet.of(Fault.KILL, Fault.POWER_OFF, Fault.STOP), false);

    assertThat(jobs.longestOverlapNanos).isZero();
    assertThat(jobs.neverRan(FIRST_FAULT_SECOND))
        .filteredOn(due -> jobs.seen.get(due).stream().anyMatch(Instance::running))
        .isSubsetOf(jobs.reported());
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @ValueSource(
      longs = {
        74, // All that know of a run end while one instance is paused.
        409 // One instance keeps the name of the coordinator reserved.
      })
  void withAMajorityNoFaultMakesADueTimeRunTwice(long seed) {
    var jobs = run(seed, EnumSet.allOf(Fault.class), true);

    assertThat(Duration.ofNanos(jobs.longestOverlapNanos)).isLessThan(Duration.ofSeconds(2));
  }
}
