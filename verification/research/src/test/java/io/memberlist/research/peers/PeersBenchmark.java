package io.memberlist.research.peers;

import io.memberlist.Config;
import io.memberlist.research.measure.Gains;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Measures what all libraries cost, side by side. They take turns at every step and are idle at the
 * same time, so whatever else the machine does affects them alike. With {@code -Ddocs=write} the
 * results replace the table in {@code docs/dev/measuring.md} and its chart.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
class PeersBenchmark {

  private static final int ROUNDS = Integer.getInteger("peers.rounds", 3);

  private static final List<Integer> SIMULATED = List.of(128, 500, 1000, 2000);

  private final PeerFigures figures = new PeerFigures();

  private interface Step {
    void take(Trial trial) throws Exception;
  }

  @Test
  void compare() throws Exception {
    Benchmarks.buildGoProgram();
    amongCrowds();
    for (int round = 0; round < ROUNDS; round++) {
      // the largest size is only in the chart, and costs more than all others together
      round(round == 0 ? List.of(2, 8, 32, 128) : List.of(2, 8, 32));
    }
    for (int members : SIMULATED) {
      simulate(Library.OURS, members);
      simulate(Library.GO, members);
    }
    report();
  }

  private void round(List<Integer> sizes) throws Exception {
    var trials = new ArrayList<Trial>();
    for (int members : sizes) {
      for (var library : Library.values()) {
        if (members <= library.largest) {
          trials.add(
              new Trial(
                  library, members, Benchmarks.FIRST_PORT + Host.PORTS * trials.size(), figures));
        }
      }
    }
    try {
      inTurns(trials, Trial::start, Trial::addSingle);
      TimeUnit.SECONDS.sleep(60);
      inTurns(trials, Trial::beginIdle);
      TimeUnit.SECONDS.sleep(90); // the interval of push/pulls among 128 members
      inTurns(trials, Trial::endIdle, Trial::removeSingle);
      inTurns(trials, Trial::flood, Trial::stop);
    } finally {
      trials.forEach(Trial::killAll);
    }
  }

  private static void inTurns(List<Trial> trials, Step... steps) throws Exception {
    for (var step : steps) {
      for (var trial : trials) {
        step.take(trial);
      }
    }
  }

  private void amongCrowds() throws Exception {
    var runs = new ArrayList<Callable<Void>>();
    for (int members : SIMULATED) {
      for (var library : List.of(Library.OURS, Library.GO)) {
        int port = Benchmarks.FIRST_PORT + Host.PORTS * runs.size();
        runs.add(() -> amongCrowd(library, members, port));
      }
    }
    Benchmarks.atOnce(runs);
  }

  private Void amongCrowd(Library library, int members, int port) throws Exception {
    var crowd = new Crowd(members - 1, port);
    var host = new HostProcess(library, port);
    try {
      host.ask("start 1 2");
      TimeUnit.SECONDS.sleep(180); // until it has gossiped about all the members that it has learnt
      var before = host.usage();
      // exactly one interval of push/pulls, which grows by 30 seconds with each doubling beyond 32
      TimeUnit.SECONDS.sleep(30L * (BigInteger.valueOf(members - 1L).bitLength() - 4));
      var usage = host.usage();
      host.ask("await " + members);
      figures.add(Figure.CROWD_CPU, library, members, usage.cpuPercentSince(before));
      figures.add(Figure.CROWD_TRAFFIC, library, members, usage.bytesPerSecondSince(before));
      figures.add(Figure.CROWD_HEAP, library, members, host.ask("stop") / 1024.0);
      crowd.stop();
      return null;
    } finally {
      host.kill();
    }
  }

  /** Go's library cannot run in virtual time; this one without its additions stands in for it. */
  private void simulate(Library library, int members) {
    var took =
        new Gains(library == Library.OURS)
            .bootstrap(1, members, Config::lan, Duration.ofSeconds(1));
    figures.add(Figure.SIMULATED_CONVERGED, library, members, took.toMillis() / 1e3);
  }

  private void report() throws IOException {
    Benchmarks.report("peers", figures.table(EnumSet.complementOf(Figure.FAILURES)));
    var folder = Benchmarks.WRITE_DOCS ? "../../docs/images" : "target";
    Files.writeString(Path.of(folder, "growth.svg"), figures.chart());
  }
}
