package io.memberlist.cluster;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.eviction.Caching;
import io.memberlist.cluster.request.Codec;
import io.memberlist.cluster.request.RequestType;
import io.memberlist.cluster.request.Requests;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two lasting instances see 600 members replaced, in ten rounds of twenty graceful deployments. All
 * processes are frozen for ten days after each round, so that their clocks advance at no cost.
 */
@Tag("extended")
class LongUptimeTest {

  private static final long SEED = 15;
  private static final int SHARDS = 16;
  private static final RequestType<String, String> ECHO =
      new RequestType<>("echo", Codec.TEXT, Codec.TEXT);
  private static final Pattern METERS_OF_LOSS =
      Pattern.compile("CHANNEL_(FORGOTTEN|DROPPED.*|GAPS.*)|.*_DROPPED");

  private final SimCluster cluster = SimCluster.of(SEED).nodes(0).improved().withoutHash().off();
  private final Deque<SimNode> freeMachines = new ArrayDeque<>();
  private final List<Pod> pods = new ArrayList<>();
  private int started;

  private final class Pod {
    final SimNode machine = freeMachines.size() > 20 ? freeMachines.remove() : cluster.addNode();
    final String name = "shop-" + ++started;
    final List<String> senders = new ArrayList<>();
    final Memberlist node;
    final Channel channel;
    final Caching caches;
    final Requests requests;
    final Coordinator coordinator;
    final ManagedOwnership ownership;

    Pod() {
      machine.move(cluster.newAddress());
      node = machine.memberlist(machine.config().toBuilder().name(name).build());
      channel = node.channel("news", (sender, message) -> senders.add(sender));
      caches = new Caching(node, true);
      requests = Requests.open(node);
      requests.handle(ECHO, (asker, text) -> text);
      coordinator = Coordinator.builder(node).clock(LongUptimeTest.this::now).build();
      coordinator.addJob("report", "after each deployment");
      ownership = Ownership.builder(node, "shop").build();
      ownership.shards("outbox", SHARDS);
      node.start();
      node.join(pods.stream().limit(1).map(seed -> seed.node.localNode().addressText()).toList());
      ownership.setReady(true);
    }

    void stop() {
      coordinator.handOver();
      node.leave(ofSeconds(20));
      node.shutdown();
      freeMachines.add(machine);
    }
  }

  private Instant now() {
    return Instant.ofEpochSecond(1_800_000_000, cluster.clock().now());
  }

  @Test
  void everyFeatureStillWorksAndNoLossIsReported() {
    while (pods.size() < 5) {
      pods.add(new Pod());
    }
    for (int round = 0; round < 10; round++) {
      cluster.run(ofSeconds(30));
      for (int deployment = 0; deployment < 20; deployment++) {
        replaceAllButTheFirstTwo();
        assertThatCode(this::useEveryFeature)
            .as("seed %d, after %d pods", SEED, started)
            .doesNotThrowAnyException();
      }
      cluster.run(ofSeconds(5));
      cluster.running().forEach(machine -> machine.pause(ofDays(10)));
      cluster.run(ofDays(10));
    }
  }

  private void replaceAllButTheFirstTwo() {
    for (int i = 2; i < pods.size(); i++) {
      pods.add(new Pod());
      cluster.run(ofSeconds(1));
      pods.remove(2).stop();
    }
    cluster.run(ofSeconds(10));
  }

  private void useEveryFeature() {
    var names = pods.stream().map(pod -> pod.name).toList();
    var runs = new AtomicInteger();
    var due = now();
    for (var pod : pods) {
      pod.senders.clear();
      pod.caches.cached.addAll(names);
      pod.caches.cached.add("unchanged");
    }
    for (var pod : pods) {
      pod.channel.send(new byte[20]);
      pod.caches.change("prices", pod.name);
      pod.coordinator.runOnce("report", due, Runnable::run, runs::incrementAndGet);
    }
    var answers = pods.get(0).requests.ask(member -> true, ECHO, "hello");
    cluster.run(ofSeconds(1));

    assertThat(runs).hasValue(1);
    assertThat(answers).isCompletedWithValueMatching(all -> all.values().size() == pods.size());
    assertThat(pods.stream().flatMap(pod -> pod.ownership.shards("outbox", SHARDS).mine().stream()))
        .hasSize(SHARDS)
        .doesNotHaveDuplicates();
    for (var pod : pods) {
      assertThat(pod.node.numMembers()).isEqualTo(pods.size());
      assertThat(pod.senders)
          .containsExactlyInAnyOrderElementsOf(
              names.stream().filter(name -> !name.equals(pod.name)).toList());
      assertThat(pod.caches.cached).containsExactly("unchanged");
      assertThat(Metric.values())
          .filteredOn(meter -> METERS_OF_LOSS.matcher(meter.name()).matches())
          .isNotEmpty()
          .filteredOn(meter -> pod.node.statistics().get(meter) > 0)
          .as("meters of loss on " + pod.name)
          .isEmpty();
    }
  }
}
