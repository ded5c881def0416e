package io.memberlist.test;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.NoSeedReachableException;
import io.memberlist.Node;
import io.memberlist.SeedFailure;
import io.memberlist.VetoException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/**
 * What an application is told by a {@link Memberlist}: the same on threads and sockets as in
 * virtual time, so that a test that is green there does not fail in production.
 */
class SameAnswersTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Seed 3 vetoes whoever joins; node 4 sends nothing to anybody whose name it does not know. */
  private static void configure(String node, Config.Builder config) {
    config.tcpTimeout(PATIENCE);
    if (node.equals("node-3")) {
      config.merge(peers -> {
        throw new VetoException("not with us", "Teams");
      });
    }
    config.requireNodeNames(node.equals("node-4"));
  }

  private static String address(Cluster cluster, int number) {
    return cluster.node(number).memberlist().localNode().addressText();
  }

  /** The answer in words, without what differs between two runs. */
  private static String answer(Cluster cluster, Callable<Object> call) {
    String told;
    try {
      told = text(call.call());
    } catch (NoSeedReachableException e) {
      told = e.getClass().getSimpleName() + " " + e.failures().stream().map(f -> text(f)).toList();
    } catch (Exception e) {
      told = e.getClass().getSimpleName() + ": " + e.getMessage();
    }
    for (var node : cluster.nodes()) {
      if (node.running()) {
        told = told.replace(node.memberlist().localNode().addressText(), "<" + node.name() + ">");
      }
    }
    return told;
  }

  private static String text(Object value) {
    return value instanceof JoinResult result
        ? result.reached() + " reached, " + result.others() + " others " + result.failures()
        : String.valueOf(value);
  }

  private static String text(SeedFailure failure) {
    var cause = failure.cause();
    return failure.reason()
        + " ("
        + cause.getClass().getSimpleName()
        + ": "
        + cause.getMessage()
        + ")";
  }

  private static Callable<Object> told(Runnable call) {
    return () -> {
      call.run();
      return "done";
    };
  }

  /** Everything is asked of a cluster in which nodes 1 and 2 know each other. */
  private static Map<String, String> answers(Cluster cluster) {
    var one = cluster.node(1).memberlist();
    var two = cluster.node(2).memberlist();
    var three = cluster.node(3).memberlist();
    var four = cluster.node(4).memberlist();
    Node peer = two.localNode();
    var answers = new TreeMap<String, String>();
    answers.put("sync alone", answer(cluster, told(one::sync)));
    answers.put("start again", answer(cluster, told(one::start)));
    answers.put("join itself", answer(cluster, () -> one.join(List.of(address(cluster, 1)))));
    answers.put("join", answer(cluster, () -> one.join(List.of(address(cluster, 2)))));

    answers.put("veto", answer(cluster, () -> three.join(List.of(address(cluster, 1)))));
    answers.put("nameless seed", answer(cluster, () -> four.join(List.of(address(cluster, 1)))));
    answers.put(
        "named seed", answer(cluster, () -> four.join(List.of("node-1/" + address(cluster, 1)))));
    answers.put("no address", answer(cluster, () -> one.join(List.of("node-2:nonsense"))));
    answers.put("no seed", answer(cluster, () -> one.join(List.of())));
    answers.put("no time", answer(cluster, () -> one.join(List.of("x"), Duration.ZERO)));
    answers.put("forget", answer(cluster, () -> one.forget("node-2")));
    answers.put("forget nobody", answer(cluster, () -> one.forget("nobody")));
    answers.put("leave", answer(cluster, told(() -> two.leave(PATIENCE))));
    answers.put("leave again", answer(cluster, told(() -> two.leave(PATIENCE))));
    answers.put("update", answer(cluster, told(() -> two.updateNode(PATIENCE))));
    answers.put("negative", answer(cluster, told(() -> one.leave(Duration.ofSeconds(-1)))));
    var seed = address(cluster, 2);
    cluster.node(2).kill();
    answers.put(
        "refused", answer(cluster, () -> one.join(List.of(seed))).replace(seed, "<node-2>"));
    answers.put(
        "send to nobody",
        answer(cluster, told(() -> one.sendReliable(peer, new byte[1]))).replace(seed, "<node-2>"));
    answers.put("version when stopped", text(two.membershipVersion()));
    answers.put("not running", answer(cluster, told(two::sync)));
    answers.put("status", text(two.status()) + two.members() + two.failure() + two.problems());
    return answers;
  }

  @Test
  void anApplicationIsToldTheSameInVirtualTime() {
    Map<String, String> real;
    try (var cluster = RealCluster.ofNodes(4).configure(SameAnswersTest::configure).started()) {
      real = answers(cluster);
    }
    var virtual =
        answers(VirtualCluster.of(25).nodes(4).configure(SameAnswersTest::configure).started());

    assertThat(virtual).containsExactlyEntriesOf(real);
    assertThat(virtual)
        .contains(
            entry("join", "1 reached, 1 others []"),
            entry("join itself", "1 reached, 0 others []"),
            entry("forget nobody", "false"),
            entry("leave again", "done"))
        .hasEntrySatisfying(
            "nameless seed",
            answer -> assertThat(answer).contains("a node name is required (requireNodeNames)"))
        .hasEntrySatisfying(
            "veto",
            answer ->
                assertThat(answer)
                    .contains("vetoed by MergeDelegate Teams: not with us (VetoException"))
        .hasEntrySatisfying(
            "refused",
            answer -> assertThat(answer).contains("connection refused (TransportException"));
  }
}
