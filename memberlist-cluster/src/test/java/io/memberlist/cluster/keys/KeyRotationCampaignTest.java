package io.memberlist.cluster.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.ApplicationCampaign;
import io.memberlist.simulator.campaign.Fault;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Operators rotate and remove keys at random, often at once, while disks fill up and all kinds of
 * fault strike. {@code -Dcampaigns=1000} runs more seeds, from {@code -Dfirst.seed} on.
 */
@Tag("long")
class KeyRotationCampaignTest {

  static LongStream seeds() {
    long first = Long.getLong("first.seed", 1);
    return LongStream.range(first, first + Long.getLong("campaigns", 12));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void allCanAlwaysReadEachOtherAndTheCallCanBeRepeated(long seed) {
    var faults = EnumSet.allOf(Fault.class);
    if (seed % 2 == 0) { // With every member alive, more calls get to their last round.
      faults = EnumSet.of(Fault.BAD_NETWORK, Fault.BAD_LINKS, Fault.ONE_WAY, Fault.PAUSE);
    }
    ApplicationCampaign.run(seed, 6, faults, Operators::new);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void membersThatAlwaysRestartWithTheOldKeyStayInTheCluster(long seed) {
    ApplicationCampaign.run(seed, 6, EnumSet.allOf(Fault.class), WithoutFiles::new);
  }

  /** Nobody changes the configuration, and so nobody removes the old key. */
  private static final class WithoutFiles extends Fleet {

    private final Random random;
    private boolean ended;

    WithoutFiles(SimCluster cluster) {
      super(cluster, false);
      random = new Random(cluster.seed());
      cluster.clock().after(Duration.ofSeconds(5), this::rotate);
    }

    private void rotate() {
      var callers = running().stream().filter(this::canBeCalled).toList();
      if (!ended && !callers.isEmpty()) {
        var rotation = processes.get(callers.get(random.nextInt(callers.size())));
        var unused = rotation.rotate(random.nextBoolean() ? NEW : THIRD);
      }
      cluster.clock().after(Duration.ofMillis(random.nextInt(20_000)), this::rotate);
    }

    /** A process cannot read the others between its start and its first answer. */
    @Override
    public void check() {}

    @Override
    public void faultsEnded() {
      ended = true;
    }

    @Override
    public void checkAtEnd() {
      cluster.awaitConverged(Duration.ofSeconds(60));
      super.check();
    }
  }

  private static final class Operators extends Fleet {

    private static final List<byte[]> KEYS = List.of(OLD, NEW, THIRD);

    private final Random random;
    private boolean ended;

    Operators(SimCluster cluster) {
      super(cluster, true);
      random = new Random(cluster.seed());
      cluster.clock().after(Duration.ofSeconds(12), this::operate);
    }

    private void operate() {
      if (ended) {
        return;
      }
      int pause = List.of(3, 300, 8000).get(random.nextInt(3));
      cluster.clock().after(Duration.ofMillis(random.nextInt(pause)), this::operate);
      readOnly.clear();
      if (random.nextInt(10) == 0) {
        readOnly.add(cluster.node(random.nextInt(cluster.size())).name());
      }
      var callers = running().stream().filter(this::canBeCalled).toList();
      if (!callers.isEmpty()) {
        var rotation = processes.get(callers.get(random.nextInt(callers.size())));
        var key = KEYS.get(random.nextInt(KEYS.size()));
        var unused =
            random.nextBoolean()
                ? rotation.rotate(key)
                : rotation.remove(KeyRotation.fingerprint(key));
      }
    }

    @Override
    public void faultsEnded() {
      ended = true;
      readOnly.clear();
    }

    @Override
    public void checkAtEnd() {
      cluster.run(Duration.ofSeconds(60)); // Late requests would overtake the last calls.
      var caller = running().get(0);
      var rotation = processes.get(caller);
      for (var machine : cluster.nodes()) {
        if (!machine.running()) {
          files.remove(machine.name());
          caller.memberlist().forget(machine.name());
          rotation.dismiss(machine.name());
        }
      }
      finish(rotation.rotate(NEW));
      finish(rotation.remove(KeyRotation.fingerprint(OLD)));
      finish(rotation.remove(KeyRotation.fingerprint(THIRD)));
      for (var instance : running()) {
        assertThat(ring(instance).keys()).containsExactly(NEW);
        assertThat(files.get(instance.name())).containsExactly(NEW);
      }
      cluster.run(Duration.ofSeconds(10));
      assertThat(cluster.converged()).isTrue();
    }

    private void finish(CompletableFuture<ClusterKeys> call) {
      cluster.runUntil(call::isDone, Duration.ofMinutes(1));
      assertThat(call.join().members()).hasSameSizeAs(running());
    }
  }
}
