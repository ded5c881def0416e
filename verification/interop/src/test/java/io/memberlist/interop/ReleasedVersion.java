package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The command line of a released version, built from the history of this repository. */
final class ReleasedVersion {

  private static final Path VERSIONS = Path.of("src", "test", "resources", "released-versions");
  private static final Path BUILD_SCRIPT = Path.of("..", "..", ".ci", "build-release");
  private static final Map<String, Path> JARS = new ConcurrentHashMap<>();
  private static final Set<String> WITHOUT_CHANNELS = Set.of("a2d0281", "52ba3408", "c9f3a529");

  private ReleasedVersion() {}

  /** Returns the tag or commit of every release. */
  static Stream<String> all() throws IOException {
    return Files.readAllLines(VERSIONS).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"));
  }

  /** Returns the last release alone. */
  static Stream<String> last() throws IOException {
    return all().skip(all().count() - 1);
  }

  /** Returns all releases but the last. */
  static Stream<String> earlier() throws IOException {
    return all().limit(all().count() - 1);
  }

  static boolean hasChannels(String version) {
    return !WITHOUT_CHANNELS.contains(version);
  }

  /** Returns the command that starts the release, and fails the test if it cannot be built. */
  static List<String> commandLine(String version) {
    return Programs.onJava(jars(version).resolve("memberlist-cli.jar").toString());
  }

  /** Returns the folder with the jars of the release, and fails the test if it cannot be built. */
  static Path jars(String version) {
    Externals.GIT.require();
    return JARS.computeIfAbsent(version, ReleasedVersion::build);
  }

  private static Path build(String version) {
    var result = ExternalProcess.run(List.of("bash", BUILD_SCRIPT.toString(), version));
    assertThat(result.exitCode()).as("the build of %s:%n%s", version, result.output()).isZero();
    var lines = result.output().lines().toList();
    var jar = Path.of(lines.get(lines.size() - 1), "memberlist-cli.jar");
    assertThat(jar).isRegularFile();
    return jar.getParent();
  }
}
