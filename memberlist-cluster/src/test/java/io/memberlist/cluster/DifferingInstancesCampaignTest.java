package io.memberlist.cluster;

import static io.memberlist.cluster.DifferingInstances.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.ApplicationCampaign;
import io.memberlist.simulator.campaign.Fault;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random faults among instances that differ. {@code -Dcoordinator.campaigns} sets the seeds. */
@Tag("long")
class DifferingInstancesCampaignTest {

  private static final String SEEDS = "io.memberlist.cluster.CoordinatorCampaignTest#seeds";
  private static final long FIRST_FAULT_SECOND = 30;
  private static final List<String> JOBS = List.of("everywhere", "mail", "export");

  /** Machines differ in jobs and clock, and instances become ready and unready at random. */
  private static final class Mixed extends DifferingInstances {
    private final Random random;
    private boolean calm;
    private long wholeAt;

    /** Whether an instance was missing from another's list for more than half a second. */
    boolean split;

    Mixed(SimCluster cluster, boolean majority, boolean clocks) {
      super(cluster);
      random = new Random(cluster.seed() * 7919);
      settings = builder -> builder.minMembers(majority ? cluster.size() / 2 + 1 : 1);
      traits =
          app -> {
            int machine = app.instance.machine().number() + (int) cluster.seed();
            app.has("everywhere", 1);
            if (machine % 2 == 0) {
              app.has("mail", 1);
            }
            if (machine % 3 != 0) {
              app.has("export", 2);
            }
            app.ready = random.nextBoolean();
            app.aheadSeconds = clocks && machine % 3 == 1 ? 3600 : 0;
          };
      cluster.clock().at(FIRST_FAULT_SECOND * SECOND, this::changeReadiness);
    }

    private void changeReadiness() {
      var all = staying();
      if (!calm) {
        cluster.clock().after(Duration.ofMillis(random.nextInt(4000)), this::changeReadiness);
        if (!all.isEmpty()) {
          all.get(random.nextInt(all.size())).ready ^= true;
        }
      }
    }

    @Override
    public void faultsEnded() {
      calm = true;
    }

    @Override
    public void check() {
      var names = staying().stream().map(app -> app.instance.name()).toList();
      boolean whole =
          staying().stream()
              .map(app -> app.instance.memberlist().members().stream().map(Node::name).toList())
              .allMatch(listed -> listed.containsAll(names));
      wholeAt = whole || now() < FIRST_FAULT_SECOND * SECOND ? now() : wholeAt;
      split |= now() - wholeAt > SECOND / 2;
    }

    /**
     * In the end, each job runs on one instance that has it, and on a ready one if there is any.
     */
    @Override
    public void checkAtEnd() {
      for (var job : JOBS) {
        var able = staying().stream().filter(app -> app.jobs.containsKey(job)).toList();
        var ready = able.stream().filter(app -> app.ready).toList();
        if (!able.isEmpty() && staying().size() > cluster.size() / 2) {
          var on = runsIn(4, job);
          assertThat(on).as(job).hasSizeGreaterThan(1).isSubsetOf(ready.isEmpty() ? able : ready);
          assertThat(Set.copyOf(on)).as(job).hasSize(1);
          assertThat(staying())
              .flatMap(app -> app.coordinator.jobs())
              .filteredOn(each -> each.name().equals(job))
              .extracting(Job::instance)
              .containsOnly(on.get(0).instance.name());
        }
      }
    }

    List<Due> ranTwiceInFaults() {
      return ranTwice().stream().filter(due -> due.second() % 3600 >= FIRST_FAULT_SECOND).toList();
    }
  }

  private static Mixed run(long seed, Set<Fault> faults, boolean majority, boolean clocks) {
    return ApplicationCampaign.run(
        seed, 6, faults, cluster -> new Mixed(cluster, majority, clocks));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource(SEEDS)
  void whileReadinessChangesEveryDueTimeRunsOnce(long seed) {
    var jobs = run(seed, EnumSet.noneOf(Fault.class), false, false);

    assertThat(jobs.ranTwiceInFaults()).isEmpty();
    assertThat(jobs.neverRan(FIRST_FAULT_SECOND)).isEmpty();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource(SEEDS)
  void inRolloutsAndCrashesNothingRunsTwiceAndSurvivorsReportWhatIsSkipped(long seed) {
    var faults = EnumSet.of(Fault.ROLLING_RESTART, Fault.KILL, Fault.POWER_OFF, Fault.STOP);
    var jobs = run(seed, seed % 2 == 0 ? faults : EnumSet.of(Fault.ROLLING_RESTART), false, false);

    assertThat(jobs.split ? List.of() : jobs.ranTwiceInFaults()).isEmpty();
    assertThat(jobs.neverRan(FIRST_FAULT_SECOND))
        .filteredOn(due -> jobs.seen.get(due).stream().anyMatch(app -> app.instance.running()))
        .filteredOn(due -> !jobs.isBeforeItsBeginning(due))
        .isSubsetOf(jobs.reported());
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource(SEEDS)
  void withAMajorityNeitherFaultsNorClocksMakeADueTimeRunTwice(long seed) {
    var jobs = run(seed, EnumSet.allOf(Fault.class), true, seed % 2 == 0);

    assertThat(jobs.ranTwiceInFaults()).isEmpty();
  }
}
