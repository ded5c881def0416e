package io.memberlist.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The other tests compare with recorded lists, so a release that is not recorded is unchecked. */
class RecordedVersionsTest {

  private static final Path VERSIONS = Path.of("../interop/src/test/resources/released-versions");

  @Test
  void theListsCoverEveryReleasedVersion() throws IOException {
    var released = new TreeMap<String, List<String>>();
    Files.readAllLines(VERSIONS).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .forEach(version -> released.put(version, List.of()));

    assertThat(Released.read("versions.txt", released).entries().keySet())
        .as("Record a new release, from its own sources, with ./mvnw verify -Dreleased=write")
        .isNotEmpty()
        .isEqualTo(released.keySet());
  }
}
