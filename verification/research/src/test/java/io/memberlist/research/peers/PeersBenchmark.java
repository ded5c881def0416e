package io.memberlist.research.peers;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.research.measure.Gains;
import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Measures all libraries side by side. They take turns at every step and are idle at the same time,
 * so whatever else the machine does affects them alike. With {@code -Ddocs=write} the results
 * replace the table and the chart of {@code docs/figures.md}.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
class PeersBenchmark {

  private static final int ROUNDS = Integer.getInteger("peers.rounds", 3);

  /** The wait for SWIM's first ping is random, so the median of a few freezes says little. */
  private static final int FREEZES = Integer.getInteger("peers.freezes", 41);

  private static final int FIRST_PORT = Integer.getInteger("peers.port", 20_000);
  private static final List<Integer> SIMULATED = List.of(128, 500, 1000, 2000);

  private final PeerFigures figures = new PeerFigures();

  private interface Step {
    void take(Trial trial) throws Exception;
  }

  @Test
  void compare() throws Exception {
    buildGoProgram();
    amongCrowds();
    for (int round = 0; round < ROUNDS; round++) {
      // the largest size is only in the chart, and costs more than all others together
      round(round == 0 ? List.of(2, 8, 32, 128) : List.of(2, 8, 32));
    }
    freezeSwimMembers();
    for (int members : SIMULATED) {
      simulate(Library.OURS, members);
      simulate(Library.GO, members);
    }
    report();
  }

  private static void buildGoProgram() throws IOException, InterruptedException {
    var build =
        new ProcessBuilder(
                "go",
                "build",
                "-buildvcs=false",
                "-modfile=go-v0.7.0.mod",
                "-o",
                Library.GO_PROGRAM.toString())
            .directory(new File("../interop/src/test/go/peer"))
            .redirectErrorStream(true)
            .start();
    var output = build.inputReader().lines().toList();
    assertThat(build.waitFor()).as("go build: %s", output).isZero();
  }

  private void round(List<Integer> sizes) throws Exception {
    var trials = new ArrayList<Trial>();
    for (int members : sizes) {
      for (var library : Library.values()) {
        if (members <= library.largest) {
          trials.add(new Trial(library, members, FIRST_PORT + Host.PORTS * trials.size(), figures));
        }
      }
    }
    try {
      inTurns(trials, Trial::start, Trial::addSingle);
      TimeUnit.SECONDS.sleep(60);
      inTurns(trials, Trial::beginIdle);
      TimeUnit.SECONDS.sleep(90); // the interval of push/pulls among 128 members
      inTurns(trials, Trial::endIdle, Trial::kill);
      freeze(trials.stream().filter(trial -> trial.library == Library.JGROUPS).toList());
      inTurns(trials, Trial::flood, Trial::stop);
    } finally {
      trials.forEach(Trial::killAll);
    }
  }

  private static void freeze(List<Trial> trials) throws Exception {
    inTurns(trials, Trial::addSingle);
    TimeUnit.SECONDS.sleep(10);
    inTurns(trials, Trial::freeze);
  }

  private static void inTurns(List<Trial> trials, Step... steps) throws Exception {
    for (var step : steps) {
      for (var trial : trials) {
        step.take(trial);
      }
    }
  }

  /** The clusters are nearly idle, so they run at the same time. */
  private void freezeSwimMembers() throws Exception {
    var runs = new ArrayList<Callable<Void>>();
    for (int members : Figure.FROZEN.rows) {
      for (var library : List.of(Library.OURS, Library.GO)) {
        var trial = new Trial(library, members, FIRST_PORT + Host.PORTS * runs.size(), figures);
        runs.add(() -> freezeRepeatedly(trial));
      }
    }
    atOnce(runs);
  }

  private static Void freezeRepeatedly(Trial trial) throws Exception {
    try {
      trial.startUnmeasured();
      for (int i = 0; i < FREEZES; i++) {
        freeze(List.of(trial));
      }
      return null;
    } finally {
      trial.killAll();
    }
  }

  private void amongCrowds() throws Exception {
    var runs = new ArrayList<Callable<Void>>();
    for (int members : SIMULATED) {
      for (var library : List.of(Library.OURS, Library.GO)) {
        int port = FIRST_PORT + Host.PORTS * runs.size();
        runs.add(() -> amongCrowd(library, members, port));
      }
    }
    atOnce(runs);
  }

  private static void atOnce(List<Callable<Void>> runs) throws Exception {
    var threads = Executors.newCachedThreadPool();
    var ended = threads.invokeAll(runs);
    threads.shutdown();
    for (var run : ended) {
      run.get();
    }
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
    System.out.println(figures.table());
    boolean docs = "write".equals(System.getProperty("docs"));
    Files.writeString(
        Path.of(docs ? "../../docs/images" : "target", "growth.svg"), figures.chart());
    if (docs) {
      var page = Path.of("../../docs/figures.md");
      var marked = "(?s)(?<=<!-- peers -->\n).*(?=<!-- /peers -->)";
      Files.writeString(
          page, Files.readString(page).replaceFirst(marked, "\n" + figures.table() + "\n"));
    }
  }
}
