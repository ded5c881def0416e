package io.memberlist.research.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.research.experiment.paper.Papers;
import io.memberlist.simulator.Variant;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The quick profile of all experiments; tables and figures are in {@code target/experiments}. */
@Tag("extended")
class ExperimentsTest {

  private static final Path OUTPUT = Path.of("target", "experiments");
  private static final List<ExperimentResult> ALL = new ArrayList<>();

  static List<Experiment> experiments() {
    return Papers.all();
  }

  @ParameterizedTest
  @MethodSource("experiments")
  void theGatesHold(Experiment experiment) throws IOException, InterruptedException {
    int threads = Math.min(4, Runtime.getRuntime().availableProcessors());

    var outcome =
        new ExperimentRun(experiment, Profile.QUICK, Reduction.NONE, 1, threads, all -> {})
            .run(Variant.COMPAT);

    ALL.add(outcome);
    ResultFiles.write(List.of(outcome), OUTPUT);
    assertThat(outcome.failures()).as(ResultFiles.verdicts(outcome)).isEmpty();
  }

  @AfterAll
  static void summarise() throws IOException {
    ResultFiles.summarise(ALL, OUTPUT);
  }
}
