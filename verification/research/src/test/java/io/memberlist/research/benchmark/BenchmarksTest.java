package io.memberlist.research.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

@Tag("extended")
class BenchmarksTest {

  @Test
  void allRunAndStandBesideTheirBaselines() throws RunnerException {
    var comparisons = Comparison.of(run(".*"));

    assertThat(comparisons)
        .extracting(Comparison::name)
        .contains(
            "MessageBenchmark.write", "EncryptionBenchmark.encrypt", "ClusterBenchmark.second");
    assertThat(comparisons).allMatch(row -> row.nanos() > 0 && row.baseline() > 0);
  }

  @Test
  void aBenchmarkWithoutItsBaselineIsNamed() throws RunnerException {
    var results = run("MessageBenchmark.write$");

    assertThatThrownBy(() -> Comparison.of(results))
        .hasMessageContaining("MessageBenchmark.writeBaseline was not run");
  }

  private static Collection<RunResult> run(String benchmarks) throws RunnerException {
    var once =
        new OptionsBuilder()
            .include(benchmarks)
            .forks(0)
            .warmupIterations(0)
            .measurementIterations(1)
            .measurementTime(TimeValue.milliseconds(1))
            .shouldFailOnError(true)
            .verbosity(VerboseMode.SILENT)
            .build();
    return new Runner(once).run();
  }
}
