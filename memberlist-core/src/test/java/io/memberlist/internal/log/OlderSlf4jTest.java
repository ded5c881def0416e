package io.memberlist.internal.log;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.join.RetryingJoin;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The library runs and logs with SLF4J 1.7, which Spring Boot 2.7 manages. */
@Tag("sockets")
class OlderSlf4jTest {

  /** Joins two nodes, fails to join a third, and ends when its input does. */
  static final class Program {

    private Program() {}

    @SuppressWarnings("try") // The join works in the background.
    public static void main(String[] arguments) throws IOException {
      try (var first = node("first");
          var second = node("second");
          var lone = node("lone");
          var failing = RetryingJoin.builder(lone, () -> List.of("127.0.0.1:1")).start()) {
        second.join(List.of(first.localNode().addressText()));
        System.in.readAllBytes();
      }
    }

    private static Memberlist node(String name) {
      return Memberlist.create(
          Config.lan().withImprovements().name(name).bindAddr("127.0.0.1").bindPort(0).build());
    }
  }

  @Test
  void aJoinAndAFailedJoinAreLogged(@TempDir Path folder) throws Exception {
    var log = folder.resolve("log");
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var process =
        new ProcessBuilder(java, "-cp", classPath(), Program.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      await()
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(() ->
              assertThat(Files.readString(log, ISO_8859_1))
                  .containsPattern("INFO .*first.* joined")
                  .containsPattern("INFO .*second.* joined")
                  .containsPattern("INFO .*Could not join the cluster, attempt 1: "));
    } finally {
      process.getOutputStream().close();
      process.waitFor();
    }

    assertThat(Files.readString(log, ISO_8859_1))
        .doesNotContain("NoSuchMethodError", "NoClassDefFoundError");
    assertThat(process.exitValue()).isZero();
  }

  /** Replaces this JVM's logging with the jars that the module's POM has copied. */
  private static String classPath() {
    var older =
        Stream.of("slf4j-api.jar", "slf4j-simple.jar")
            .map(jar -> Path.of("target", "slf4j-1.7", jar));
    var others =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .map(Path::of)
            .filter(entry -> !entry.getFileName().toString().matches("(slf4j|logback)-.*"));
    return Stream.concat(older, others).map(Path::toString).collect(joining(File.pathSeparator));
  }
}
