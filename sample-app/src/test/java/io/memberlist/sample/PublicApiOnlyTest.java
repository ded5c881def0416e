package io.memberlist.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Users copy from the sample, so it uses only what they may use. */
class PublicApiOnlyTest {

  @Test
  void noSourceNamesAnInternalPackage() throws IOException {
    try (var files = Files.walk(Path.of("src"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".java")))
          .isNotEmpty()
          .allSatisfy(file ->
              assertThat(Files.readAllLines(file))
                  .as(file.toString())
                  .noneMatch(line -> line.matches(".*\\bio\\.memberlist[\\w.]*\\.internal\\b.*")));
    }
  }
}
