package io.memberlist.test;

import static io.memberlist.test.assertions.MemberlistAssertions.assertThat;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Node;
import io.memberlist.PingDelegate;
import io.memberlist.VetoException;
import io.memberlist.metrics.Metric;
import io.memberlist.metrics.MetricsListener;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code hasNoFailures} notices an exception in any callback. */
class CallbackFailuresTest {

  private String failing = "";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodeMeta",
        "getBroadcasts",
        "localState",
        "notifyAlive",
        "notifyMerge",
        "ackPayload",
        "notifyPingComplete",
        "rejoinSeeds",
        "timer",
        "received",
        "task"
      })
  void anExceptionIsAFailure(String callback) {
    var cluster = exercise(callback);

    assertThatThrownBy(() -> assertThat(cluster).hasNoFailures()).hasRootCauseMessage(callback);
  }

  @Test
  void callbacksThatReturnAreNone() {
    assertThat(exercise("none")).hasNoFailures();
  }

  @Test
  void aVetoIsNone() {
    var cluster = VirtualCluster.of(1).nodes(1).joined();
    var config = Config.lan().name("picky").merge(peers -> veto(true));
    var picky = cluster.add(config.alive(peer -> veto(peer.name().equals("node-1"))).build());
    picky.memberlist().start();

    assertThatThrownBy(() -> picky.memberlist().join(List.of("node-1")));
    assertThatThrownBy(() -> cluster.node(1).memberlist().join(List.of("picky")));

    assertThat(cluster).hasNoFailures();
  }

  private static void veto(boolean refused) {
    if (refused) {
      throw new VetoException("no");
    }
  }

  private VirtualCluster exercise(String callback) {
    var cluster = VirtualCluster.of(1).nodes(2).configure((node, config) -> add(config)).joined();
    var one = cluster.node(1).memberlist();
    var two = cluster.node(2).memberlist();
    var channel = one.channel("c", (sender, message) -> {});
    two.channel("c", (sender, message) -> call("received"));
    failing = callback;

    channel.send(new byte[1]);
    channel.execute(() -> call("task"));
    var unused = catchThrowable(() -> one.updateNode(Duration.ofSeconds(5)));
    unused = catchThrowable(() -> one.join(List.of("node-2")));
    cluster.advance(ofMinutes(2));
    return cluster;
  }

  private void add(Config.Builder config) {
    var callbacks = new Callbacks();
    config
        .withImprovements()
        .delegate(callbacks)
        .ping(callbacks)
        .metricsListener(callbacks)
        .alive(peer -> call("notifyAlive"))
        .merge(peers -> call("notifyMerge"))
        .rejoinSeeds(() -> call("rejoinSeeds", List.<String>of()));
  }

  private void call(String callback) {
    if (failing.equals(callback)) {
      throw new IllegalStateException(callback);
    }
  }

  private <T> T call(String callback, T answer) {
    call(callback);
    return answer;
  }

  private final class Callbacks implements Delegate, PingDelegate, MetricsListener {
    @Override
    public byte[] nodeMeta(int limit) {
      return call("nodeMeta", new byte[0]);
    }

    @Override
    public List<byte[]> getBroadcasts(int overhead, int limit) {
      return call("getBroadcasts", List.of());
    }

    @Override
    public byte[] localState(boolean join) {
      return call("localState", new byte[0]);
    }

    @Override
    public byte[] ackPayload() {
      return call("ackPayload", new byte[0]);
    }

    @Override
    public void notifyPingComplete(Node node, Duration rtt, byte[] payload) {
      call("notifyPingComplete");
    }

    @Override
    public void timer(Metric metric, long nanos) {
      call("timer");
    }
  }
}
