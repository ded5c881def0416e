package io.memberlist.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.memberlist.Node;
import io.memberlist.simulator.campaign.ApplicationCampaign;
import io.memberlist.simulator.campaign.Fault;
import io.memberlist.simulator.campaign.Instance;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Cron jobs under random faults. {@code -Dcoordinator.campaigns} sets the number of seeds. */
@Tag("long")
class CoordinatorCampaignTest {

  /** Instances that start apart can each be a coordinator, so only the time of faults counts. */
  private static final long FIRST_FAULT_SECOND = 30;

  static LongStream seeds() {
    long first = Long.getLong("coordinator.first", 1);
    return LongStream.range(first, first + Long.getLong("coordinator.campaigns", 6));
  }

  private static CronJobs run(long seed, Set<Fault> faults, boolean majority) {
    var split = new AtomicBoolean();
    var jobs =
        ApplicationCampaign.run(
            seed,
            6,
            faults,
            cluster ->
                new CronJobs(
                    cluster, (i, b) -> b.minMembers(majority ? cluster.size() / 2 + 1 : 1)) {
                  private long wholeAt;

                  @Override
                  public void check() {
                    super.check();
                    wholeAt =
                        now() < FIRST_FAULT_SECOND * SECOND || allListEachOther(this)
                            ? now()
                            : wholeAt;
                    split.compareAndSet(false, !majority && now() - wholeAt > SECOND / 2);
                    longestOverlapNanos =
                        now() < FIRST_FAULT_SECOND * SECOND ? 0 : longestOverlapNanos;
                  }

                  @Override
                  public void checkAtEnd() {
                    assertThat(ranTwice())
                        .noneMatch(due -> due.second() >= FIRST_FAULT_SECOND && !split.get());
                    long running = coordinators.keySet().stream().filter(Instance::running).count();
                    if (running > (majority ? cluster.size() / 2 : 0)) {
                      assertThat(acting()).hasSize(1);
                      assertThat(named()).containsExactly(Optional.of(acting().get(0).name()));
                    }
                  }
                });
    // A restarted instance that the others still take for dead is on a side of its own.
    assumeFalse(split.get(), "without a majority, nothing is promised for a split cluster");
    return jobs;
  }

  private static boolean allListEachOther(CronJobs jobs) {
    var running =
        jobs.coordinators.keySet().stream().filter(i -> i.running() && !i.stopping()).toList();
    var names = running.stream().map(Instance::name).toList();
    return running.stream()
        .allMatch(
            i -> i.memberlist().members().stream().map(Node::name).toList().containsAll(names));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void inRollingRestartsEveryDueTimeRunsOnce(long seed) {
    var jobs = run(seed, EnumSet.of(Fault.ROLLING_RESTART), false);

    assertThat(jobs.longestOverlapNanos).isZero();
    assertThat(jobs.neverRan(FIRST_FAULT_SECOND)).isEmpty();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void inCrashesNothingRunsTwiceAndSurvivorsReportWhatIsSkipped(long seed) {
    var jobs = run(seed, EnumSet.of(Fault.KILL, Fault.POWER_OFF, Fault.STOP), false);

    assertThat(jobs.longestOverlapNanos).isZero();
    assertThat(jobs.neverRan(FIRST_FAULT_SECOND))
        .filteredOn(due -> jobs.seen.get(due).stream().anyMatch(Instance::running))
        .isSubsetOf(jobs.reported());
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void withAMajorityNoFaultMakesADueTimeRunTwice(long seed) {
    var jobs = run(seed, EnumSet.allOf(Fault.class), true);

    assertThat(Duration.ofNanos(jobs.longestOverlapNanos)).isLessThan(Duration.ofSeconds(2));
  }
}
