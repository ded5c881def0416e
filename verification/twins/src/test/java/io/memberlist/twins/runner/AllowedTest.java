package io.memberlist.twins.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("long")
class AllowedTest {

  @ParameterizedTest
  @EnumSource
  void theManualAdmitsIt(Allowed difference) throws IOException {
    var words =
        Files.readString(Path.of("../../docs", difference.page))
            .replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
            .replace("**", "")
            .replaceAll("\\s+", " ");

    assertThat(words.contains(difference.sentence))
        .as("whether %s says: %s", difference.page, difference.sentence)
        .isTrue();
  }
}
