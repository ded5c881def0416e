package io.memberlist.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs a script of the POSIX shell")
class MavenWrapperTest {

  @ParameterizedTest
  @CsvSource({
    "., MAVEN_OPTS, -XX:+UseG1GC, G1",
    "demo, JAVA_TOOL_OPTIONS, -XX:+UseG1GC, G1",
    "., MAVEN_OPTS, -Xmx1g, Parallel"
  })
  void mavenUsesTheUsersCollectorOrElseAFastOne(
      String project, String variable, String option, String collector) throws IOException {
    var wrapper = wrapper(project);
    wrapper.environment().put(variable, option + " -Xlog:gc");

    assertThat(output(wrapper)).contains("Using " + collector, "Apache Maven");
  }

  @Test
  void anOldJavaInFrontOfANewJavacIsNamed(@TempDir Path folder) throws IOException {
    var java = folder.resolve("java");
    Files.writeString(java, "#!/bin/sh\necho 'java version \"1.8.0_401\"' >&2\n");
    assertThat(java.toFile().setExecutable(true)).isTrue();
    var wrapper = wrapper(".");
    var jdk = wrapper.environment().remove("JAVA_HOME");
    wrapper.environment().merge("PATH", folder + ":" + jdk + "/bin:", (rest, own) -> own + rest);

    assertThat(output(wrapper)).contains("17 or newer", java.toString(), "JAVA_HOME");
  }

  private static ProcessBuilder wrapper(String project) {
    var wrapper = new ProcessBuilder("sh", "mvnw", "-B", "-f", project, "--version");
    wrapper.environment().remove("MAVEN_OPTS");
    wrapper.environment().put("MAVEN_SKIP_RC", "true");
    wrapper.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return wrapper.directory(Path.of("..", "..").toFile()).redirectErrorStream(true);
  }

  private static String output(ProcessBuilder wrapper) throws IOException {
    return new String(wrapper.start().getInputStream().readAllBytes(), UTF_8);
  }
}
