package io.memberlist.spring.internal.events;

import static io.memberlist.spring.internal.events.EventMember.note;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Tags;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.test.Peers;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Losses are reported, but neither too early nor too often. Runs in virtual time. */
@ExtendWith(OutputCaptureExtension.class)
class EventLossesTest {

  private final VirtualCluster cluster = VirtualCluster.of(1).preset(Config::lan).nodes(0).off();

  @AfterEach
  void end() {
    cluster.close();
  }

  private EventMember start(String application) {
    var meta = Tags.encode(Map.of(ServiceTags.APP, application));
    var config = Config.lan().name(application).delegate(Peers.metadata(meta)).build();
    var member = new EventMember(cluster.add(config).memberlist());
    member.node.start();
    return member;
  }

  private void join() {
    cluster.node("orders").memberlist().join(List.of("billing"));
    cluster.awaitConverged();
  }

  @Test
  void aStreamOfUnreadableEventsCausesOneGapASecondAndOneAfterItsEnd() {
    var orders = start("orders");
    var billing = start("billing");
    join();
    billing.events.close();
    var channel = billing.node.channel(EventChannel.NAME, (sender, message) -> {});
    var unreadable = new EventMessage(new UUID(1, 2), 0, "", "note", "cbor", new byte[1], false);

    for (int i = 0; i < 25; i++) {
      channel.send(unreadable.encode());
      cluster.advance(ofMillis(100));
    }
    assertThat(orders.count(Outcome.INVALID)).isEqualTo(25);
    assertThat(orders.heard()).hasSize(3);
    cluster.advance(ofSeconds(10));

    assertThat(orders.heard()).hasSize(4).containsOnly("billing DROPPED");
  }

  @Test
  void anInstanceThatCrashesWithItsFirstEventIsReportedButNoOtherProgram() {
    var orders = start("orders");
    var billing = start("billing");
    join();
    var other = cluster.add(Config.lan().name("other").build());
    other.memberlist().start();
    other.memberlist().join(List.of("orders"));
    cluster.awaitConverged();

    cluster.partition("billing");
    billing.events.publish(note(1));
    cluster.advance(ofSeconds(1));
    cluster.node("billing").powerOff();
    other.powerOff();
    cluster.advance(ofSeconds(60));

    assertThat(orders.node.numMembers()).isOne();
    assertThat(orders.heard()).containsExactly("billing SENDER_FAILED");
  }

  @Test
  void anInstanceThatSleepsThroughTheOnlyEventAndTheStopOfAnotherIsTold() {
    var orders = start("orders");
    var billing = start("billing");
    join();

    cluster.node("orders").pause(ofSeconds(4));
    billing.events.publish(note(1));
    billing.node.leave(ofSeconds(1));
    billing.node.shutdown();
    cluster.advance(ofSeconds(30));

    assertThat(orders.heard()).containsExactly("billing SENDER_FAILED");
  }

  @Test
  void anInstanceThatPublishesBetweenItsLeaveAndItsStopCausesNoGap() {
    var orders = start("orders");
    var billing = start("billing");
    join();
    billing.node.leave(ofSeconds(30));

    IntStream.range(0, 2000).forEach(i -> billing.events.publish(note(i)));
    billing.node.shutdown();
    cluster.advance(ofSeconds(60));

    assertThat(orders.heard()).isEqualTo(IntStream.range(0, 2000).boxed().toList());
  }

  @Test
  void aTargetIsNotCalledUnknownBeforeTheJoin(CapturedOutput output) {
    var billing = start("billing");
    var orders = start("orders");

    orders.events.to("billing").publish(note(1));
    orders.events.to("biling").publish(note(2));
    cluster.advance(ofSeconds(1));
    join();
    cluster.advance(ofSeconds(20));

    assertThat(billing.heard()).containsExactly(1);
    assertThat(output).contains("application 'biling'").doesNotContain("application 'billing'");
  }

  @Test
  void aJobThatEndsAtOnceStillNamesAnUnknownTarget(CapturedOutput output) {
    var orders = start("orders");

    orders.events.to("biling").publish(note(1));
    orders.node.shutdown();

    assertThat(output).contains("application 'biling'");
  }

  @Test
  void aStoppingInstanceReportsTheEventsThatWereWaitingButNotLaterOnes(CapturedOutput output) {
    var orders = start("orders");
    var billing = start("billing");
    join();
    orders.listener = note -> orders.events.beforeDestruction(Duration.ZERO);

    billing.events.publish(note(1));
    billing.events.publish(note(2));
    cluster.advance(ofSeconds(1));
    billing.events.publish(note(3));
    cluster.advance(ofSeconds(1));

    assertThat(orders.heard()).containsExactly(1);
    assertThat(orders.count(Outcome.DROPPED)).isOne();
    assertThat(output).contains("orders stopped before its listeners had got");
  }
}
