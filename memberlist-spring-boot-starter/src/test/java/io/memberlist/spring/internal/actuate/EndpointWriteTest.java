package io.memberlist.spring.internal.actuate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.test.Peers;
import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the endpoint does with the node, over HTTP. */
@Tag("sockets")
class EndpointWriteTest {

  private static final String ROOT = "/actuator/memberlist";

  /** Each test finds its node running, alone, and with the configured tags. */
  private static TestApplication shared;

  private final Peers peers = new Peers();
  private TestApplication application;

  @BeforeAll
  static void startShared() {
    shared = start();
  }

  @AfterAll
  static void endShared() {
    shared.close();
  }

  private static TestApplication start() {
    return TestApplication.startLean(
        "memberlist.name=own",
        "memberlist.tags.colour=blue",
        "memberlist.discovery.enabled=false",
        "management.endpoint.memberlist.access=unrestricted");
  }

  @BeforeEach
  void useShared() {
    application = shared;
    assertThat(node().status()).isEqualTo(Memberlist.Status.RUNNING);
    assertThat(node().allNodes()).hasSize(1);
  }

  @AfterEach
  void end() {
    if (application == shared) {
      node().shutdown();
      peers.close();
      application.post(ROOT + "/start", "{}");
      restoreTags();
    } else {
      application.close();
      peers.close();
    }
  }

  private void restoreTags() {
    application.post(ROOT + "/tags/colour", "{\"value\":\"blue\"}");
    for (var tag : node().localNode().tags().keySet()) {
      if (!tag.startsWith("boot.") && !tag.equals("colour")) {
        application.delete(ROOT + "/tags/" + tag);
      }
    }
  }

  private Memberlist node() {
    return application.memberlist();
  }

  @Test
  void joinTellsHowManyOthersAnswered() {
    application = start(); // the shared one may have joined before
    var one = peers.start("one", c -> c);
    var two = peers.start("two", c -> c);

    var joined =
        application.post(
            ROOT + "/join",
            "{\"seeds\":\"%s, %s\"}"
                .formatted(one.localNode().addressText(), two.localNode().addressText()));

    assertThat(joined.status()).isEqualTo(200);
    assertThat(joined.text()).isEqualTo("{\"contacted\":2}");
    assertThat(node().members()).extracting(Node::name).contains("one", "two");
    assertThat(application.get(ROOT).json().at("/join/joined").asBoolean()).isTrue();
  }

  @Test
  void joinWithoutAnAnswerIs502WithReasons() throws IOException {
    int port;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }

    var joined = application.post(ROOT + "/join", "{\"seeds\":\"127.0.0.1:" + port + "\"}");

    assertThat(joined.status()).isEqualTo(502);
    assertThat(joined.text())
        .isEqualTo(
            "{\"contacted\":0,\"failures\":{\"127.0.0.1:%d\":\"connection refused\"}}"
                .formatted(port));
  }

  @Test
  void joinOfSomethingThatIsNoAddressIs400() {
    var joined = application.post(ROOT + "/join", "{\"seeds\":\"127.0.0.1:99999\"}");

    assertThat(joined.status()).isEqualTo(400);
    assertThat(joined.json().at("/property").asString()).isEqualTo("seeds");
    assertThat(joined.json().at("/error").asString())
        .startsWith("127.0.0.1:99999: not an address: ");
  }

  @Test
  void joinNeedsSeeds() {
    var joined = application.post(ROOT + "/join", "{}");

    assertThat(joined.status()).isEqualTo(400);
    assertThat(joined.json().at("/property").asString()).isEqualTo("seeds");
  }

  @Test
  void leavingLeavesTheApplicationRunningAndCanBeRepeated() {
    var peer = joined("peer");

    for (int i = 0; i < 2; i++) {
      var left = application.post(ROOT + "/leave", "{\"timeout\":\"5s\"}");
      assertThat(left.status()).isEqualTo(200);
      assertThat(left.text()).isEqualTo("{\"left\":true}");
    }

    await().until(() -> peer.node("own").orElseThrow().state() == NodeState.LEFT);
    assertThat(application.get(ROOT).json().at("/status").asString()).isEqualTo("LEFT");
    var tags = application.post(ROOT + "/tags/colour", "{\"value\":\"red\"}");
    assertThat(tags.status()).isEqualTo(409);
    assertThat(tags.text()).isEqualTo("{\"status\":\"LEFT\"}");
    var sync = application.post(ROOT + "/sync", "{}");
    assertThat(sync.status()).isEqualTo(409);
    assertThat(sync.text()).isEqualTo("{\"status\":\"LEFT\"}");
    assertThat(application.get(ROOT + "/keys").status()).isEqualTo(200);

    var joined =
        application.post(ROOT + "/join", "{\"seeds\":\"" + peer.localNode().addressText() + "\"}");
    assertThat(joined.text()).isEqualTo("{\"contacted\":1}");
    assertThat(node().status()).isEqualTo(Memberlist.Status.RUNNING);
    await().until(() -> peer.node("own").orElseThrow().state() == NodeState.ALIVE);
  }

  @Test
  void aTimeLimitMustBeADuration() {
    assertThat(application.post(ROOT + "/leave", "{\"timeout\":\"soon\"}").status()).isEqualTo(400);
    var zero = application.post(ROOT + "/leave", "{\"timeout\":\"0s\"}");
    assertThat(zero.status()).isEqualTo(400);
    assertThat(zero.json().at("/property").asString()).isEqualTo("timeout");
    assertThat(node().status()).isEqualTo(Memberlist.Status.RUNNING);
  }

  @Test
  void startBeginsANewLifeAfterLeaving() {
    var running = application.post(ROOT + "/start", "{}");
    assertThat(running.status()).isEqualTo(409);
    assertThat(running.fields("")).containsExactly("error");
    application.post(ROOT + "/leave", "{}");

    var started = application.post(ROOT + "/start", "{}");

    assertThat(started.status()).isEqualTo(200);
    assertThat(started.text()).isEqualTo("{\"status\":\"RUNNING\"}");
    assertThat(node().status()).isEqualTo(Memberlist.Status.RUNNING);
  }

  @Test
  void whatNeedsARunningNodeAnswers503WithoutOne() {
    node().shutdown();

    for (var path : new String[] {"/join", "/leave", "/sync"}) {
      var answer = application.post(ROOT + path, "{\"seeds\":\"127.0.0.1:1\"}");
      assertThat(answer.status()).as(path).isEqualTo(503);
      assertThat(answer.text()).isEqualTo("{\"status\":\"STOPPED\"}");
    }
    assertThat(application.post(ROOT + "/tags/a", "{\"value\":\"b\"}").status()).isEqualTo(503);
    assertThat(application.delete(ROOT + "/tags/colour").status()).isEqualTo(503);
    assertThat(application.delete(ROOT + "/members/x").status()).isEqualTo(503);
    var all = application.get(ROOT);
    assertThat(all.fields("")).containsExactly("status", "local", "cluster", "join", "members");
    assertThat(all.fields("/cluster")).containsExactly("encryption", "protocolVersion");
    assertThat(all.json().at("/status").asString()).isEqualTo("STOPPED");
    assertThat(all.json().at("/local").asString()).isEqualTo("own");
    assertThat(all.json().at("/members").isEmpty()).isTrue();
  }

  @Test
  void aTagIsSetAndAnnounced() {
    var peer = joined("peer");

    var set = application.post(ROOT + "/tags/version", "{\"value\":\"7\"}");

    assertThat(set.status()).isEqualTo(200);
    assertThat(set.text()).isEqualTo("{\"tags\":{\"colour\":\"blue\",\"version\":\"7\"}}");
    await()
        .untilAsserted(() ->
            assertThat(peer.node("own").orElseThrow().tags())
                .containsEntry("version", "7")
                .containsEntry("colour", "blue"));
  }

  @Test
  void aTagIsRemovedAndThatAnnounced() {
    var peer = joined("peer");

    var removed = application.delete(ROOT + "/tags/colour");

    assertThat(removed.status()).isEqualTo(204);
    assertThat(removed.text()).isEmpty();
    await().until(() -> !peer.node("own").orElseThrow().tags().containsKey("colour"));
    assertThat(application.delete(ROOT + "/tags/colour").status()).isEqualTo(404);
  }

  @Test
  void aTagThatIsTooLargeOrReservedIs400AndChangesNothing() {
    var large = application.post(ROOT + "/tags/large", "{\"value\":\"" + "x".repeat(600) + "\"}");
    assertThat(large.status()).isEqualTo(400);
    assertThat(large.json().at("/error").asString()).contains("512").containsPattern("6\\d\\d");
    assertThat(large.json().at("/property").asString()).isEqualTo("value");

    var reserved = application.post(ROOT + "/tags/boot.app", "{\"value\":\"x\"}");
    assertThat(reserved.status()).isEqualTo(400);
    assertThat(reserved.json().at("/error").asString()).isEqualTo("Tag 'boot.app' is reserved.");

    assertThat(application.post(ROOT + "/tags/a", "{}").status()).isEqualTo(400);
    assertThat(node().localNode().tags())
        .containsOnlyKeys("boot.app", "boot.life", "boot.since", "boot.up", "colour");
    assertThat(application.post(ROOT + "/tags/a", "{\"value\":\"b\"}").status()).isEqualTo(200);
  }

  @Test
  void syncExchangesStateWithAnotherMember() {
    var alone = application.post(ROOT + "/sync", "{}");
    assertThat(alone.status()).isEqualTo(409);
    assertThat(alone.fields("")).containsExactly("error");
    joined("peer");

    var synced = application.post(ROOT + "/sync", "{}");

    assertThat(synced.status()).isEqualTo(204);
    assertThat(synced.text()).isEmpty();
  }

  @Test
  void aMemberThatHasLeftIsForgotten() {
    var peer = joined("a/b");
    assertThat(application.delete(ROOT + "/members/a/b").status()).isEqualTo(409);
    assertThat(application.delete(ROOT + "/members/nobody").status()).isEqualTo(404);
    peer.leave(Duration.ofSeconds(10));
    peer.shutdown();
    await().until(() -> node().node("a/b").orElseThrow().state() == NodeState.LEFT);

    assertThat(application.delete(ROOT + "/members/a/b").status()).isEqualTo(204);

    assertThat(node().node("a/b")).isEmpty();
  }

  @Test
  void bodiesAreFlatObjectsOfTexts() {
    assertThat(application.postNothing(ROOT + "/leave").status()).isEqualTo(415);
    assertThat(application.post(ROOT + "/join", "{\"seeds\":[\"a\",\"b\"]}").status())
        .isEqualTo(400);
    assertThat(application.post(ROOT + "/tags/n", "{\"value\":5}").text())
        .isEqualTo("{\"tags\":{\"colour\":\"blue\",\"n\":\"5\"}}");
    assertThat(node().status()).isEqualTo(Memberlist.Status.RUNNING);
  }

  @Test
  void unknownOperationsAre404() {
    assertThat(application.post(ROOT + "/explode", "{}").status()).isEqualTo(404);
    assertThat(application.post(ROOT + "/members/x", "{}").status()).isEqualTo(404);
    assertThat(application.delete(ROOT + "/config/x").status()).isEqualTo(404);
  }

  /** A seed answers a join before it merges the state of the new member. */
  private Memberlist joined(String name) {
    var peer = peers.join(name, application.seed());
    await().until(() -> node().node(name).isPresent());
    return peer;
  }

  @ParameterizedTest
  @ValueSource(strings = {"1min", "9999999999999999s", "99999999999999999999"})
  void aTimeoutThatCannotBeReadIsRefusedWithTheReason(String timeout) {
    for (var operation : List.of("/leave", "/jobs/billing")) {
      var refusal = application.post(ROOT + operation, "{\"timeout\":\"" + timeout + "\"}");

      assertThat(refusal.status()).isEqualTo(400);
      assertThat(refusal.json().at("/error").asString()).contains(timeout, "30s", "milliseconds");
    }
    assertThat(node().status()).isEqualTo(Memberlist.Status.RUNNING);
  }
}
