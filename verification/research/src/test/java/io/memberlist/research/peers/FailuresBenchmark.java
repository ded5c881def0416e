package io.memberlist.research.peers;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Measures how soon each library drops a member that has failed, and how long a pause it tolerates.
 * The clusters are nearly idle, so they all run at the same time. With {@code -Ddocs=write} the
 * results replace their table in {@code docs/reference/figures.md}.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "sends signals")
class FailuresBenchmark {

  /** The wait for SWIM's first ping is random, so the median of a few failures says little. */
  private static final int SAMPLES = Integer.getInteger("peers.samples", 21);

  /** JGroups takes eight times as long to drop a frozen member, and varies little. */
  private static final int SLOW_SAMPLES = Math.min(SAMPLES, 5);

  private final PeerFigures figures = new PeerFigures();
  private final ArrayList<Callable<Void>> runs = new ArrayList<>();

  private interface Series {
    void run(FailureTrial trial) throws Exception;
  }

  @Test
  void compare() throws Exception {
    Benchmarks.buildGoProgram();
    for (int members : Figure.KILLED.rows) {
      for (var library : List.of(Library.OURS, Library.GO)) {
        add(library, members, trial -> kill(trial, Figure.KILLED, 1, SAMPLES));
        add(library, members, trial -> freezeAndPause(trial, SAMPLES, SAMPLES / 2));
      }
      // a cluster of JGroups has thousands of threads, so one does for everything
      add(
          Library.JGROUPS,
          members,
          trial -> {
            kill(trial, Figure.KILLED, 1, SAMPLES / 2 + 1);
            freezeAndPause(trial, SLOW_SAMPLES, SLOW_SAMPLES / 2 + 1);
          });
    }
    for (var library : List.of(Library.OURS, Library.GO)) {
      add(library, 24, trial -> kill(trial, Figure.QUARTER_KILLED, 8, SAMPLES));
    }
    Benchmarks.atOnce(runs);
    Benchmarks.report("failures", figures.table(Figure.FAILURES));
  }

  private void add(Library library, int members, Series series) {
    int port = Benchmarks.FIRST_PORT + Host.PORTS * runs.size();
    runs.add(() -> {
      try (var trial = new FailureTrial(library, members, port, figures)) {
        series.run(trial);
      }
      return null;
    });
  }

  private static void kill(FailureTrial trial, Figure figure, int count, int samples)
      throws Exception {
    for (int i = 0; i < samples; i++) {
      trial.kill(figure, count);
    }
  }

  private static void freezeAndPause(FailureTrial trial, int freezes, int pauses) throws Exception {
    double earliest = Double.MAX_VALUE;
    for (int i = 0; i < freezes; i++) {
      earliest = Math.min(earliest, trial.freeze());
    }
    trial.findSurvivedPause((int) earliest, pauses);
  }
}
