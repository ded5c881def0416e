package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

/** The command line of the release, built from the history of this repository. */
final class ReleasedVersion {

  private static final Path BUILD_SCRIPT = Path.of("..", "..", ".ci", "build-release");

  private ReleasedVersion() {}

  /** Returns the command that starts the release. Of parallel tests, only the first builds it. */
  static synchronized List<String> commandLine() {
    Externals.GIT.require();
    var result = ExternalProcess.run(List.of("bash", BUILD_SCRIPT.toString()));
    assertThat(result.exitCode()).as("the build of the release:%n%s", result.output()).isZero();
    var lines = result.output().lines().toList();
    var jar = Path.of(lines.get(lines.size() - 1), "memberlist-cli.jar");
    assertThat(jar).isRegularFile();
    return Programs.onJava(jar.toString());
  }
}
