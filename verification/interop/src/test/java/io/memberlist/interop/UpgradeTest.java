package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.interop.ClusterNode.KeyOperation;
import io.memberlist.interop.ClusterNode.MergedState;
import io.memberlist.interop.ClusterNode.What;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A cluster on its way from the release to this build is one cluster all the time. */
class UpgradeTest {

  private static final String OLD_KEY = "0123456789abcdef";
  private static final String NEW_KEY = "0123456789abcdef0123456789abcdef";

  @RegisterExtension final Cluster cluster = new Cluster();

  @Test
  void halfOnTheOldAndHalfOnTheNewVersionIsOneCluster() {
    var old1 = cluster.startReleased(spec("old-1").meta("of old-1"));
    var new1 = cluster.start(Kind.JAVA, spec("new-1").meta("of new-1"));
    var old2 = cluster.startReleased(spec("old-2").state(bytes("state of old-2")));
    var new2 = cluster.start(Kind.JAVA, spec("new-2").state(bytes("state of new-2")));
    var all = List.<ClusterNode>of(old1, new1, old2, new2);
    new1.join(old1);
    old2.join(new1);
    new2.join(old2);
    Cluster.awaitMembers(all, all);

    assertThat(new2.metaOf("old-1")).isEqualTo(Blob.of("of old-1"));
    assertThat(old2.metaOf("new-1")).isEqualTo(Blob.of("of new-1"));
    awaitState(new2, "state of old-2");
    awaitState(old2, "state of new-2");
    exchangeMessages(all, "at first");

    for (var operation : KeyOperation.values()) {
      for (var node : all) {
        node.keyring(operation, operation == KeyOperation.REMOVE ? OLD_KEY : NEW_KEY);
      }
      exchangeMessages(all, "after " + operation);
    }
    old1.updateMeta(bytes("changed"));
    new1.updateMeta(bytes("changed, too"));
    for (var node : all) {
      awaitMeta(node, "old-1", "changed");
      awaitMeta(node, "new-1", "changed, too");
    }
    assertNobodyWasLost(all);

    old2.leave();
    new2.leave();
    Cluster.awaitMembers(List.of(old1, new1), List.of(old1, new1));
  }

  @Test
  void membersAreReplacedOneByOneWithAndWithoutAGoodbye() {
    var nodes = new ArrayList<ClusterNode>();
    for (var name : List.of("a", "b", "c")) {
      nodes.add(cluster.startReleased(spec(name).noticesDeaths()));
      nodes.get(nodes.size() - 1).join(nodes.get(0));
    }
    Cluster.awaitMembers(nodes, nodes);

    for (int i = 0; i < nodes.size(); i++) {
      var old = nodes.get(i);
      var others = new ArrayList<>(nodes);
      others.remove(old);
      if (i != 1) {
        old.leave();
      }
      old.kill();
      Cluster.awaitMembers(others, others);

      var updated = spec(old.name()).noticesDeaths().bind(old.host(), old.port());
      nodes.set(i, cluster.start(Kind.JAVA, updated));
      nodes.get(i).join(others.get(0));
      Cluster.awaitMembers(nodes, nodes);
    }

    exchangeMessages(nodes, "all are new");
  }

  private static NodeSpec spec(String name) {
    return NodeSpec.named(name)
        .improved()
        .key(OLD_KEY)
        .set(Setting.PUSH_PULL_INTERVAL, Duration.ofMillis(500));
  }

  /** From each to the next one, and from the first to all. */
  private static void exchangeMessages(List<ClusterNode> nodes, String when) {
    for (int i = 0; i < nodes.size(); i++) {
      var sender = nodes.get(i);
      var receiver = nodes.get((i + 1) % nodes.size());
      for (boolean reliable : new boolean[] {false, true}) {
        var message = sender.name() + " " + when + " " + reliable;
        sender.send(reliable, receiver.name(), bytes(message));
        Await.until(message, () -> receiver.hasMessage(Blob.of(message)));
      }
      var toAll = sender.name() + " to all " + when;
      sender.broadcast(toAll, bytes(toAll));
      for (var node : nodes) {
        Await.until(
            toAll + " at " + node.name(), () -> node == sender || heard(node, toAll, sender));
      }
    }
  }

  /** Only the sender spreads it, to members taken by chance: whoever was missed is told again. */
  private static boolean heard(ClusterNode node, String toAll, ClusterNode sender) {
    boolean heard = node.hasMessage(Blob.of(toAll));
    if (!heard) {
      sender.broadcast(toAll, bytes(toAll));
    }
    return heard;
  }

  private static void awaitState(ClusterNode node, String state) {
    Await.until(
        state + " at " + node.name(),
        () ->
            node.mergedStates().stream().map(MergedState::state).anyMatch(Blob.of(state)::equals));
  }

  private static void awaitMeta(ClusterNode node, String member, String meta) {
    Await.until(
        meta + " of " + member + " at " + node.name(),
        () -> node.metaOf(member).equals(Blob.of(meta)));
  }

  private static void assertNobodyWasLost(List<ClusterNode> nodes) {
    for (var node : nodes) {
      assertThat(node.seen()).as(node.name()).noneMatch(seen -> seen.what() == What.LEAVE);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
