package io.memberlist.simulator.channel;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Delegate;
import io.memberlist.Keyring;
import io.memberlist.NodeState;
import io.memberlist.channel.Channel;
import io.memberlist.channel.Gap;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import io.memberlist.simulator.network.Firewall;
import io.memberlist.simulator.network.LinkConditions;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Channels on whole nodes, under one fault at a time. The {@link Ledger} checks each delivery. */
class ChannelFaultsTest {

  private static final LinkConditions LOSSY = LinkConditions.DEFAULT.withLoss(0.3);

  private static void assertNothingMissing(ChannelCluster cluster) {
    cluster.check();
    assertThat(cluster.ledger.gaps()).isEmpty();
  }

  @Tag("long")
  @Test
  void aHundredMembersGetMessagesQuicklyAtThirtyPercentLoss() {
    var cluster = ChannelCluster.of(100);
    cluster.sim.network().conditions(LOSSY);

    var times = new ArrayList<Duration>();
    for (int i = 0; i < 11; i++) {
      times.add(cluster.deliver(1, 100));
      cluster.sim.run(ofMillis(500));
    }
    Collections.sort(times);

    assertThat(times.get(5)).isLessThan(ofMillis(500));
    assertThat(cluster.deliver(10_000, 100)).isLessThan(ofSeconds(10));
  }

  @ParameterizedTest
  @CsvSource({"cut, 1", "cut, 3", "cut, 20", "pause, 1", "pause, 20"})
  void aMemberCatchesUpAfterAnOutage(String outage, int seconds) {
    var cluster = ChannelCluster.of(4);
    if (outage.equals("cut")) {
      cluster.sim.network().isolate(3);
    } else {
      cluster.sim.node(3).pause(ofSeconds(seconds));
    }

    for (int i = 0; i < 10 * seconds; i++) {
      cluster.publish(1, 100);
      cluster.sim.run(ofMillis(100));
    }
    cluster.sim.network().heal();

    assertNothingMissing(cluster);
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true", "true, true"})
  void messagesFindTheRemainingPath(boolean brokenLink, boolean udpBlocked) {
    var cluster = ChannelCluster.of(4);
    var network = cluster.sim.network();
    if (brokenLink) {
      network.partition(List.of(0), List.of(3));
    }
    for (int link = 0; udpBlocked && link < 16; link++) {
      network.firewall(link / 4, link % 4, Firewall.DROP_UDP);
    }

    assertThat(cluster.deliver(1, 100)).isLessThan(ofSeconds(3));
    assertThat(cluster.deliver(1, 100)).isLessThan(ofSeconds(2));
    assertThat(cluster.deliver(1_000, 100)).isLessThan(ofSeconds(3));
    assertThat(cluster.deliver(1, 500_000)).isLessThan(ofSeconds(5));
    assertThat(cluster.ledger.gaps()).isEmpty();
  }

  private static ChannelCluster withKeyAndLabel() {
    return new ChannelCluster(
        SimCluster.of(1)
            .nodes(2)
            .withoutHash()
            .config(config -> config.keyring(Keyring.of(new byte[32])).label("l".repeat(255))));
  }

  @Test
  void everySizeAroundThatOfAPacketArrivesWithKeyAndLabel() {
    var cluster = withKeyAndLabel();
    cluster.sim.network().conditions(LinkConditions.DEFAULT.withLoss(0.05));

    for (int size = Ledger.MIN_BYTES; size <= 1_500; size++) {
      cluster.deliver(1, size);
    }

    assertNothingMissing(cluster);
  }

  @Tag("long")
  @Test
  void sizesUpToTheLimitArriveWithKeyAndLabel() {
    var cluster = withKeyAndLabel();
    cluster.sim.network().conditions(LinkConditions.DEFAULT.withLoss(0.05).withStreams(0.1, 0.1));

    for (int power = 2_048; power < Channel.MAX_MESSAGE_BYTES / 2; power *= 2) {
      for (int size : new int[] {power - 4, power - 3, power}) {
        cluster.deliver(1, size);
      }
    }
    cluster.deliver(1, Channel.MAX_MESSAGE_BYTES);

    assertNothingMissing(cluster);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 600})
  void aMemberThatWasDeclaredDeadGetsItsMessagesOrAGap(int seconds) {
    var cluster = ChannelCluster.of(4);
    var sim = cluster.sim;
    sim.network().isolate(3);
    sim.runUntil(() -> sim.node(0).sees(sim.node(3)) == NodeState.DEAD, ofMinutes(1));

    cluster.publish(5, 100);
    sim.run(ofSeconds(seconds));
    sim.network().heal();
    cluster.check();

    boolean kept = seconds < 60;
    assertThat(cluster.ledger.deliveries()).isEqualTo(kept ? 15 : 10);
    assertThat(cluster.ledger.gaps())
        .isEqualTo(kept ? List.of() : List.of(new Gap(sim.node(0).name(), Gap.Cause.DROPPED)));
  }

  @Test
  void tenSilentMembersCostTheOthersNothingButABoundedBacklog() {
    int backlog = 1 << 20;
    var cluster =
        new ChannelCluster(
            SimCluster.of(1).nodes(13).withoutHash().config(c -> c.channelBacklogBytes(backlog)));
    cluster.deliver(1, 100);
    IntStream.range(3, 13).forEach(cluster.sim.network()::isolate);

    for (int i = 0; i < 20; i++) {
      assertThat(cluster.deliver(100, 1_000, 2)).isLessThan(ofMillis(20));
      assertThat(cluster.deliver(1, 100, 2)).isLessThan(ofMillis(20));
      cluster.sim.run(ofMillis(100));
      assertThat(cluster.sim.node(0).count(Metric.CHANNEL_BACKLOG)).isBetween(1L, (long) backlog);
    }
    cluster.sim.network().heal();
    cluster.check();

    assertThat(cluster.ledger.gaps()).hasSize(10).allMatch(gap -> gap.cause() == Gap.Cause.DROPPED);
  }

  @Test
  void aNodeThatStopsDeliversItsBacklogFirst() {
    var cluster = ChannelCluster.of(4);
    cluster.sim.network().conditions(LinkConditions.DEFAULT.withLoss(0.1));
    cluster.sim.node(3).pause(ofSeconds(3));

    cluster.publish(5_000, 100);
    cluster.deployment.stop(cluster.deployment.instances().get(0));

    assertThat(cluster.ledger.deliveries()).isEqualTo(15_000);
    assertNothingMissing(cluster);
  }

  @Test
  void aSenderThatHadRestedIsReportedWhenItIsReplacedWithoutAVerdict() {
    var cluster = ChannelCluster.of(2);
    var sender = cluster.sim.node(0);
    cluster.deliver(1, 100);
    cluster.sim.run(ofSeconds(5));
    cluster.publish(1, 100);
    cluster.deployment.powerOff(cluster.deployment.instances().get(0));

    sender.reconfigure(config -> config.delegate(withMeta("second start")));
    cluster.deployment.launch(sender);
    cluster.sim.run(ofSeconds(1));

    assertThat(cluster.ledger.gaps())
        .containsExactly(new Gap(sender.name(), Gap.Cause.SENDER_FAILED));
  }

  /** Nobody is left to accuse the member, or to be its witness. */
  @Test
  void aMemberThatStallsWhileAllOthersAreReplacedIsToldOfARestingSender() {
    var cluster = ChannelCluster.of(3);
    cluster.deliver(1, 100);
    cluster.sim.run(ofSeconds(5));
    cluster.sim.node(2).block(ofSeconds(10));
    cluster.sim.network().isolate(2);
    cluster.publish(1, 100);
    var replaced = List.copyOf(cluster.deployment.instances().subList(0, 2));
    replaced.forEach(cluster.deployment::powerOff);
    cluster.sim.run(ofSeconds(9));

    cluster.sim.network().heal();
    replaced.forEach(instance -> cluster.deployment.launch(instance.machine()));
    cluster.sim.run(ofSeconds(3));

    assertThat(cluster.ledger.gaps())
        .containsExactly(new Gap(cluster.sim.node(0).name(), Gap.Cause.SENDER_FAILED));
  }

  @ParameterizedTest
  @CsvSource({"kill, 5", "stop, 5", "kill, 90", "stop, 90"})
  void aMemberThatReturnsIsToldOfASenderThatNeverReachedIt(String end, int seconds) {
    var cluster = ChannelCluster.of(4);
    var sender = cluster.deployment.instances().get(0);
    cluster.sim.network().isolate(3);

    cluster.deliver(1, 100, 2);
    if (end.equals("kill")) {
      cluster.deployment.kill(sender);
    } else {
      cluster.deployment.stop(sender);
    }
    cluster.sim.run(ofSeconds(seconds));
    cluster.sim.network().heal();
    cluster.check();

    assertThat(cluster.ledger.gaps())
        .as("the two others are told only of a crash")
        .hasSize(end.equals("kill") ? 3 : 1)
        .containsOnly(new Gap(cluster.sim.node(0).name(), Gap.Cause.SENDER_FAILED));
  }

  @Test
  void aCutTooShortForASuspicionHidesNoSenderThatCrashesInIt() {
    var cluster = ChannelCluster.of(4);
    cluster.sim.network().isolate(3);

    cluster.deliver(1, 100, 2);
    cluster.sim.run(ofMillis(400));
    cluster.deployment.kill(cluster.deployment.instances().get(0));
    cluster.sim.network().heal();
    cluster.check();

    assertThat(cluster.ledger.gaps())
        .hasSize(3)
        .containsOnly(new Gap(cluster.sim.node(0).name(), Gap.Cause.SENDER_FAILED));
  }

  /** The late message may undo what the application has reloaded after the first gap. */
  @Test
  void aMessageThatARelayDeliversAfterItsSenderWasReplacedIsFollowedByAGap() {
    var cluster = ChannelCluster.of(3);
    var network = cluster.sim.network();
    cluster.deliver(1, 100);
    network.isolate(2);
    cluster.publish(1, 100);
    cluster.sim.run(ofMillis(2100)); // The link rests, so its silence will be no gap.
    cluster.sim.node(1).pause(ofSeconds(60));
    network.heal();
    network.partition(List.of(0), List.of(2));
    cluster.sim.run(ofSeconds(2));
    cluster.publish(1, 100);
    cluster.deployment.powerOff(cluster.deployment.instances().get(0));
    network.heal();
    cluster.sim.runUntil(() -> !cluster.ledger.gaps().isEmpty(), ofSeconds(50));

    cluster.deployment.launch(cluster.sim.node(0));
    cluster.sim.run(ofSeconds(15));
    cluster.deliver(1, 100, 1);
    long early = cluster.ledger.deliveries();
    cluster.sim.run(ofSeconds(70));

    assertThat(cluster.ledger.deliveries())
        .as("one at the relay, one through it")
        .isEqualTo(early + 2);
    cluster.check();
  }

  private static Delegate withMeta(String text) {
    return new Delegate() {
      @Override
      public byte[] nodeMeta(int limit) {
        return text.getBytes(StandardCharsets.UTF_8);
      }
    };
  }

  @Test
  void openChannelsChangeNoByteUntilSomethingIsSent() {
    var with = ChannelCluster.of(4).sim;
    var without = SimCluster.of(1).nodes(4).improved().off();
    without.nodes().forEach(new Deployment(without, instance -> {})::launch);

    with.clock().runUntil(ofMinutes(2).toNanos());
    without.clock().runUntil(ofMinutes(2).toNanos());

    assertThat(with.hash()).isEqualTo(without.hash());
  }
}
