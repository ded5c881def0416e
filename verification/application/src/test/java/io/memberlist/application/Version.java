package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The shop and its libraries, with one version of the starter. */
record Version(String classPath) {

  private static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();

  static Version ofThisBuild() {
    return new Version(System.getProperty("java.class.path"));
  }

  /** Builds the release from the history of the repository, unless that has been done. */
  static Version released() throws IOException {
    var build =
        new ProcessBuilder("bash", REPOSITORY.resolve(".ci/build-release").toString())
            .redirectError(Redirect.INHERIT)
            .start();
    var jars = build.inputReader().lines().toList();
    assertThat(build.onExit().join().exitValue()).as("the build of the release").isZero();
    var starter =
        Stream.of(new File(jars.get(0)).listFiles())
            .map(File::toString)
            .filter(jar -> !jar.matches(".*/memberlist-(cli|simulator|.*test)[^/]*"));
    var rest =
        Stream.of(ofThisBuild().classPath.split(File.pathSeparator))
            .filter(entry -> !entry.startsWith(REPOSITORY.resolve("memberlist-").toString()));
    return new Version(
        Stream.concat(starter, rest).collect(Collectors.joining(File.pathSeparator)));
  }
}
