package io.memberlist.research.benchmark;

import org.junit.jupiter.api.Test;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * Prints each benchmark beside its baseline. The system property {@code benchmark}, a regular
 * expression, chooses some of them.
 */
class HotPathsBenchmark {

  @Test
  void besideTheirBaselines() throws RunnerException {
    var chosen = System.getProperty("benchmark", ".*");
    var results = new Runner(new OptionsBuilder().include(chosen).build()).run();
    System.out.println(Comparison.table(Comparison.of(results)));
  }
}
