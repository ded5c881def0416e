package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints how much CPU time the starter adds to the start of the README's example. {@code -Dpairs}
 * sets the number of starts with and without it, which take turns.
 */
class ExampleStartBenchmark {

  private static final int PAIRS = Integer.getInteger("pairs", 20);

  @Test
  void cpuTimeOfTheStart(@TempDir Path folder) throws Exception {
    // Every class of Spring would first be looked for in our folders, which no user pays for.
    assertThat(Memberlist.class.getResource("Memberlist.class").getProtocol())
        .as("run the phase package, so that the starter comes in jars")
        .isEqualTo("jar");
    var example = new ExampleProcess(folder);
    var without = new long[PAIRS];
    var with = new long[PAIRS];
    for (int pair = 0; pair < PAIRS; pair++) {
      without[pair] = example.run(false);
      with[pair] = example.run(true);
    }

    System.out.printf(
        "CPU time of the start, medians of %d: %d ms without the starter, %d ms with it, %.0f %%"
            + " more%n",
        PAIRS, median(without), median(with), 100.0 * median(with) / median(without) - 100);
  }

  private static long median(long[] values) {
    return Arrays.stream(values).sorted().toArray()[values.length / 2];
  }
}
