package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A process runs out of something for seconds, again and again. Its member is one afterwards: the
 * others have it, it takes in who is new, and finds out by itself who is dead.
 */
@Tag("extended")
@EnabledOnOs(
    value = {OS.LINUX, OS.MAC},
    disabledReason = "lowers a limit with the ulimit of a POSIX shell")
@Tag("sockets")
class ShortageTest {

  private static final int ROUNDS = 3;

  @RegisterExtension final Nodes nodes = new Nodes();

  @ParameterizedTest
  @CsvSource({"memory, SerialGC", "memory, G1GC", "files, SerialGC"})
  void aMemberOutlivesAShortageOfItsProcess(String what, String collector) throws Exception {
    var java = Path.of(System.getProperty("java.home"), "bin", "java");
    var command =
        "ulimit -n 200; exec '%s' -Xmx40m -XX:+Use%s -cp '%s' %s"
            .formatted(
                java, collector, System.getProperty("java.class.path"), Needy.class.getName());
    var process =
        new ProcessBuilder("sh", "-c", command)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (var answers =
        new BufferedReader(
            new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
      var seed = next(answers);
      for (int round = 0; round < ROUNDS; round++) {
        assertThat(ask(process, answers, what)).isEqualTo("done");
        meets("peer" + round, seed, process, answers);
      }
    } finally {
      process.destroyForcibly();
    }
  }

  private void meets(String name, String seed, Process process, BufferedReader answers) {
    Memberlist peer =
        nodes.start(
            name,
            c ->
                c.probeInterval(Duration.ofMillis(500))
                    .probeTimeout(Duration.ofMillis(250))
                    .tcpTimeout(Duration.ofSeconds(5)));
    peer.join(List.of(seed));
    Nodes.eventually(() -> members(process, answers).contains(name));
    Nodes.eventually(
        () -> peer.node("needy").filter(node -> node.state() == NodeState.ALIVE).isPresent());

    peer.shutdown(); // without a goodbye

    Nodes.eventually(() -> !members(process, answers).contains(name));
  }

  private static String members(Process process, BufferedReader answers) {
    var answer = ask(process, answers, "members");
    assertThat(answer).startsWith("RUNNING");
    return answer;
  }

  private static String ask(Process process, BufferedReader answers, String command) {
    try {
      process.getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
      process.getOutputStream().flush();
      return next(answers);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The next answer; the log is there as well. */
  private static String next(BufferedReader answers) throws IOException {
    for (var line = answers.readLine(); line != null; line = answers.readLine()) {
      if (line.startsWith("> ")) {
        return line.substring(2);
      }
    }
    throw new IOException("the process has ended");
  }
}
