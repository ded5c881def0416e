package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.internal.node.lifecycle.MemberlistShutdownLifecycle;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.test.Peers;
import io.memberlist.spring.test.TestApplication;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Answers of the endpoint about tags that need a special node. */
@Tag("sockets")
class TagOperationsTest {

  private static final String PATH = "/actuator/memberlist/tags/colour";

  private final Peers peers = new Peers();

  @AfterEach
  void end() {
    peers.close();
  }

  /** Supplies metadata of its own. */
  static class OwnMetadata implements Delegate {
    @Override
    public byte[] nodeMeta(int limit) {
      return new byte[] {1};
    }
  }

  @Test
  void metadataOfADelegateBeanAreNotChanged() {
    try (var application =
        TestApplication.startLean(
            List.of(OwnMetadata.class), "management.endpoint.memberlist.access=unrestricted")) {
      var set = application.post(PATH, "{\"value\":\"red\"}");

      assertThat(set.status()).isEqualTo(409);
      assertThat(set.json().at("/error").asString()).contains("delegate");
      assertThat(application.delete(PATH).status()).isEqualTo(409);
      assertThat(application.memberlist().localNode().meta()).containsExactly(1);
    }
  }

  /** Replaces the starter's delegate, so that no tags are announced. */
  static class OwnDelegate implements MemberlistConfigCustomizer {
    @Override
    public void customize(Config.Builder builder) {
      builder.delegate(new OwnMetadata());
    }
  }

  @Test
  void updateNodeIsNotAdvisedWhereItWouldAnnounceNoTags() {
    try (var application =
        TestApplication.startLean(
            List.of(OwnDelegate.class), "management.endpoint.memberlist.access=unrestricted")) {
      application.context().getBean(AnnouncedTags.class).put("role", "worker");

      var set = application.post(PATH, "{\"value\":\"red\"}");

      assertThat(set.status()).isEqualTo(409);
      assertThat(set.text()).contains("delegate").doesNotContain("updateNode");
    }
  }

  @Test
  void aChangeThatIsNotAnnouncedBlocksOthersUntilUpdateNodeIsCalled() {
    try (var application =
        TestApplication.startLean(
            List.of(), "management.endpoint.memberlist.access=unrestricted")) {
      application.context().getBean(AnnouncedTags.class).put("role", "worker");

      for (var refusal :
          List.of(application.post(PATH, "{\"value\":\"red\"}"), application.delete(PATH))) {
        assertThat(refusal.status()).isEqualTo(409);
        assertThat(refusal.text()).contains("updateNode").doesNotContain("delegate");
      }

      application.memberlist().updateNode(Duration.ofMinutes(1));
      assertThat(application.post(PATH, "{\"value\":\"red\"}").status()).isEqualTo(200);
    }
  }

  /** Nothing spreads without gossip and probes. */
  @Test
  void spreadingThatIsNotConfirmedInTimeIs504AndTheTagStays() {
    try (var application =
        TestApplication.startWithoutWeb(
            List.of(),
            "memberlist.discovery.enabled=false",
            "memberlist.gossip-interval=0",
            "memberlist.probe-interval=0",
            "memberlist.leave.timeout=100ms")) {
      // acks to its probes would carry the update
      peers.join(
          "peer",
          application.seed(),
          config -> config.probeInterval(Duration.ZERO).gossipInterval(Duration.ZERO));
      var node = application.memberlist();
      await().until(() -> node.numMembers() == 2);
      var tags =
          new NodeOperations(
              node,
              List::of,
              application.context().getBeanProvider(MemberlistLifecycle.class),
              application.context().getBeanProvider(MemberlistShutdownLifecycle.class),
              application.context().getBean(AnnouncedTags.class));

      var refused =
          catchThrowableOfType(
              EndpointException.class, () -> tags.setTag("colour", "red", Duration.ofMillis(50)));

      assertThat(refused.status()).isEqualTo(504);
      assertThat(node.localNode().tags()).containsEntry("colour", "red");
    }
  }
}
