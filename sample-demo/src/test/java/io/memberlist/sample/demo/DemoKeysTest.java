package io.memberlist.sample.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.sample.Sample;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A key is exchanged while the cluster runs. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("long")
class DemoKeysTest {

  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);

  private static final String NEW = "MDAwMTAyMDMwNDA1MDYwNw==";

  private Sample sample;
  private DemoNodes nodes;

  @BeforeEach
  void start() {
    sample = Sample.start("own", "--sample.demo-nodes=3", "--memberlist.secret-key=" + KEY);
    nodes = sample.bean(DemoNodes.class);
    await().atMost(LONG).until(() -> sample.memberlist().numMembers() == 4);
  }

  @AfterEach
  void stop() {
    sample.close();
  }

  @Test
  void aStoppedNodeHoldsTheChangeUpAndNoKeyIsShown(CapturedOutput output) {
    sample.command("POST", "/demo/nodes/demo-1/kill", "{}");
    await().atMost(LONG).until(() -> !sample.memberlist().missing().isEmpty());
    assertThat(rotate(NEW)).startsWith("409 ").contains("'demo-1' is missing");
    assertThat(rotate("short")).startsWith("400 ");
    assertThat(sample.get("/state").body()).doesNotContain("encrypting");

    sample.command("POST", "/demo/nodes/demo-1/start", "{}");
    await()
        .atMost(LONG)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> rotate(NEW).startsWith("204"));

    assertThat(nodes.all())
        .map(node -> node.memberlist().keyring().orElseThrow().keys().get(0))
        .containsOnly(Base64.getDecoder().decode(NEW));
    assertThat(sample.get("/state").body())
        .contains("now encrypting with key 5e9b234d8ec90509 on 4 members")
        .doesNotContain(KEY, NEW);
    assertThat(output.getAll()).doesNotContain(KEY, NEW);
  }

  @Test
  void aNodeThatHasStartedBeyondTheCutIsNotLockedOut() {
    sample.command("POST", "/demo/nodes/demo-3/leave", "{}");
    await().atMost(LONG).until(() -> sample.memberlist().numMembers() == 3);
    sample.command(
        "PUT", "/demo/cut", "{\"groups\":[[\"own\",\"demo-1\",\"demo-2\"],[\"demo-3\"]]}");
    sample.command("POST", "/demo/nodes/demo-3/start", "{}");

    assertThat(rotate(NEW)).startsWith("409 ").contains("demo-3");

    sample.command("DELETE", "/demo/cut", "{}");
    await().atMost(LONG).until(() -> sample.memberlist().numMembers() == 4);
  }

  @Test
  void theLogSaysThatThereAreControlsAndForWhom(CapturedOutput output) {
    assertThat(output).contains("Demo controls enabled, listening on loopback only");
  }

  private String rotate(String key) {
    var answer = sample.command("POST", "/demo/keys", "{\"key\":\"" + key + "\"}");
    return answer.statusCode() + " " + answer.body();
  }
}
