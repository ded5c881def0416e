package io.memberlist.research.experiment.paper;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.research.experiment.Experiment;
import org.junit.jupiter.api.Test;

class PapersTest {

  @Test
  void experimentsAreFoundByTheirId() {
    assertThat(Papers.of("e1")).get().extracting(Experiment::id).isEqualTo("E1");
    assertThat(Papers.of("E99")).isEmpty();
  }
}
