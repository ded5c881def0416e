package io.memberlist.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs a script of the POSIX shell")
class MavenWrapperTest {

  private static final Path ROOT = Path.of("..", "..").toAbsolutePath();

  @ParameterizedTest
  @CsvSource({
    "., MAVEN_OPTS, -XX:+UseG1GC, G1",
    "demo, JAVA_TOOL_OPTIONS, -XX:+UseG1GC, G1",
    "., MAVEN_OPTS, -Xmx1g, Parallel",
    "demo, MAVEN_OPTS, -Xmx1g, Parallel"
  })
  void mavenUsesTheUsersCollectorOrElseAFastOne(
      String project, String variable, String option, String collector) throws IOException {
    var wrapper = wrapper(project);
    wrapper.environment().put(variable, option + " -Xlog:gc");

    assertThat(output(wrapper)).contains("Using " + collector, "Apache Maven");
  }

  @Test
  void anOldJavaInFrontOfANewJavacIsNamed(@TempDir Path folder) throws IOException {
    var java = program(folder.resolve("java"), "echo 'java version \"1.8.0_401\"' >&2");
    var wrapper = wrapper(".");
    var jdk = wrapper.environment().remove("JAVA_HOME");
    wrapper.environment().merge("PATH", folder + ":" + jdk + "/bin:", (rest, own) -> own + rest);

    assertThat(output(wrapper)).contains("17 or newer", java.toString(), "JAVA_HOME");
  }

  @ParameterizedTest
  @ValueSource(strings = {"folder", "subfolder", "-f", "--file", "MAVEN_BASEDIR"})
  void anotherProjectKeepsItsOwnCollector(String namedBy, @TempDir Path project)
      throws IOException {
    var options = Files.createDirectory(project.resolve(".mvn")).resolve("jvm.config");
    Files.writeString(options, "-XX:+UseSerialGC -Xlog:gc");
    var wrapper = wrapper(ROOT.resolve("mvnw"));
    switch (namedBy) {
      case "folder" -> wrapper.directory(project.toFile());
      case "subfolder" -> wrapper.directory(Files.createDirectory(project.resolve("a")).toFile());
      case "MAVEN_BASEDIR" -> wrapper.environment().put(namedBy, project.toString());
      default -> wrapper.command().addAll(List.of(namedBy, project.toString()));
    }

    assertThat(output(wrapper)).contains("Using Serial", "Apache Maven");
  }

  /** In Git Bash, {@code sha512sum} reads in binary mode, and puts a star before each name. */
  @Test
  void mavenIsAcceptedThoughItsDigestsHaveStars(@TempDir Path tools) throws IOException {
    program(
        tools.resolve("sha512sum"),
        """
        PATH=${PATH#*:}
        command -v sha512sum >/dev/null && exec sha512sum -b "$@"
        exec shasum -a 512 -b "$@"
        """);
    var wrapper = wrapper(".");
    wrapper.environment().merge("PATH", tools + ":", (rest, own) -> own + rest);

    assertThat(output(wrapper)).contains("Apache Maven");
  }

  /** Git Bash passes on a path of Windows, which here is the name of one folder. */
  @Test
  void mavenIsInstalledUnderAPathWithADriveAndABackslash(@TempDir Path folder) throws Exception {
    var script = Files.readString(ROOT.resolve("mvnw"));
    var name = "apache-maven-" + script.replaceAll("(?s).*\nversion=(\\S+).*", "$1");
    for (var part : List.of("bin", "boot", "lib")) {
      Files.createDirectories(folder.resolve(name).resolve(part));
    }
    var maven = program(folder.resolve(name).resolve("bin/mvn"), "echo Maven has started");
    output(new ProcessBuilder("tar", "-czf", "archive", name).directory(folder.toFile()));
    var archive = sha512(Files.readAllBytes(folder.resolve("archive")));
    var programs = sha512((sha512(Files.readAllBytes(maven)) + "  bin/mvn\n").getBytes(UTF_8));
    Files.writeString(
        folder.resolve("mvnw"),
        script
            .replaceFirst("(?m)^sha512=.*", "sha512=" + archive)
            .replaceFirst("(?m)^programs=.*", "programs=" + programs));
    program(folder.resolve("mvn"), "exit 1");
    program(folder.resolve("curl"), "while [ \"$1\" != -o ]; do shift; done; cp archive \"$2\"");
    var wrapper = wrapper(folder.resolve("mvnw")).directory(folder.toFile());
    wrapper.environment().merge("PATH", folder + ":", (rest, own) -> own + rest);
    wrapper.environment().put("MAVEN_USER_HOME", "C:\\m2");
    // If GNU tar takes C for a host, it fails without contacting it.
    wrapper.environment().put("TAR_OPTIONS", "--rsh-command=/bin/false");

    assertThat(output(wrapper)).contains("Maven has started");
  }

  private static String sha512(byte[] bytes) throws NoSuchAlgorithmException {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(bytes));
  }

  private static Path program(Path file, String script) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
    return file;
  }

  private static ProcessBuilder wrapper(String project) {
    var wrapper = wrapper(ROOT.resolve("mvnw"));
    wrapper.command().addAll(List.of("-f", project));
    return wrapper;
  }

  private static ProcessBuilder wrapper(Path script) {
    var wrapper = new ProcessBuilder("sh", script.toString(), "-B", "--version");
    wrapper.environment().remove("MAVEN_OPTS");
    wrapper.environment().put("MAVEN_SKIP_RC", "true");
    wrapper.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return wrapper.directory(ROOT.toFile()).redirectErrorStream(true);
  }

  private static String output(ProcessBuilder wrapper) throws IOException {
    return new String(wrapper.start().getInputStream().readAllBytes(), UTF_8);
  }
}
