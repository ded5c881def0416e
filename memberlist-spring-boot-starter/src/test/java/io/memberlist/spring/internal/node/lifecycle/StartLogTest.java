package io.memberlist.spring.internal.node.lifecycle;

import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What a start says, and what it warns of. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class StartLogTest {

  @Test
  void aLeaveThatMayBeCutOffIsAWarning(CapturedOutput output) {
    runner()
        .withPropertyValues(
            "memberlist.leave.propagation-delay=1s",
            "spring.lifecycle.timeout-per-shutdown-phase=6s")
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output)
        .contains(
            "memberlist.leave.timeout + memberlist.leave.propagation-delay (6s) is not below"
                + " spring.lifecycle.timeout-per-shutdown-phase (6s); the leave may be cut off.");
  }

  @Test
  void aLeaveThatHasTimeIsNone(CapturedOutput output) {
    runner().run(context -> assertThat(context).hasNotFailed());

    assertThat(output).doesNotContain("the leave may be cut off");
  }

  /** Spring Boot accepts an empty value, as from {@code ${GRACE:}}, and keeps its default. */
  @Test
  void anEmptyShutdownTimeoutMeansSpringBootsDefault(CapturedOutput output) {
    runner()
        .withPropertyValues(
            "memberlist.leave.timeout=30s", "spring.lifecycle.timeout-per-shutdown-phase=")
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output).contains("spring.lifecycle.timeout-per-shutdown-phase (30s)");
  }

  @Test
  void theStartSaysWhatProtectsTheCluster(CapturedOutput output) {
    runner().run(context -> assertThat(context).hasNotFailed());
    runner()
        .withPropertyValues(
            "memberlist.label=green", "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==")
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output.toString().lines().filter(line -> line.contains(" started at ")))
        .hasSize(2)
        .allMatch(line -> line.contains("INFO"))
        .anyMatch(line -> line.endsWith("label=none, encryption=off"))
        .anyMatch(line -> line.endsWith("label=green, encryption=on, 1 key"));
    assertThat(warnings(output)).isEmpty();
  }

  @Test
  void theStartSaysWhileEncryptionIsBeingIntroduced(CapturedOutput output) {
    var withKey = runner().withPropertyValues("memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==");
    withKey
        .withPropertyValues(
            "memberlist.gossip-verify-incoming=false", "memberlist.gossip-verify-outgoing=false")
        .run(context -> assertThat(context).hasNotFailed());
    withKey
        .withPropertyValues("memberlist.gossip-verify-incoming=false")
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output)
        .contains("encryption=incoming only, 1 key; messages are sent unencrypted")
        .contains("encryption=on, 1 key; unencrypted messages are accepted");
  }

  @Test
  void aPublicAddressWithoutEncryptionIsOneWarning(CapturedOutput output) {
    runner()
        .withPropertyValues("memberlist.advertise-addr=8.8.8.8", "memberlist.advertise-port=7946")
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(warnings(output))
        .singleElement(InstanceOfAssertFactories.STRING)
        .endsWith(
            "The public address 8.8.8.8:7946 is announced without encryption: anyone who can reach it can join and read the traffic; set a secret key");
    assertThat(output).contains("8.8.8.8:7946 (configured), preset=local, seeds=none, label=none");
  }

  @Test
  void aPublicAddressWithEncryptionIsNone(CapturedOutput output) {
    runner()
        .withPropertyValues(
            "memberlist.advertise-addr=8.8.8.8", "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==")
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(warnings(output)).isEmpty();
  }

  private static List<String> warnings(CapturedOutput output) {
    return output.toString().lines().filter(line -> line.contains("WARN")).toList();
  }
}
