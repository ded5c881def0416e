package io.memberlist.spring.internal.events;

import static io.memberlist.spring.internal.events.EventMember.note;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Problem;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.events.EventMember.Note;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.test.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Publishers that are faster than listeners, in virtual time. */
@ExtendWith(OutputCaptureExtension.class)
class SlowListenersTest {

  private final VirtualCluster cluster = VirtualCluster.of(1).preset(Config::lan).nodes(0).off();
  private final EventMember a = start("a");
  private final EventMember b = start("b");

  private EventMember start(String name) {
    var config = Config.lan().name(name).channelBacklogBytes(1 << 20).build();
    var member = new EventMember(cluster.add(config).memberlist());
    member.node.start();
    return member;
  }

  @BeforeEach
  void join() {
    a.node.join(List.of("b"));
    cluster.awaitConverged();
  }

  @AfterEach
  void end() {
    cluster.close();
  }

  private static Note large(int number) {
    return new Note(number, "x".repeat(20_000));
  }

  @Test
  void anImportThatWaitsForRoomLosesNothing() {
    b.listener = note -> cluster.advance(ofMillis(1));

    for (int i = 0; i < 2000; i++) { // more than either backlog holds
      assertThat(a.events.awaitRoom(ofSeconds(10))).isTrue();
      a.events.publish(large(i));
    }
    cluster.advance(ofSeconds(5));

    assertThat(a.heard()).isEqualTo(b.heard()).isEqualTo(IntStream.range(0, 2000).boxed().toList());
  }

  @Test
  void itsOwnListenersHoldAPublisherUpToo() {
    var self = a.events.to(a.node.localNode());

    for (int i = 0; i < 2000; i++) {
      self.awaitRoom(ofSeconds(10));
      self.publish(large(i));
    }
    cluster.advance(ofSeconds(1));

    assertThat(a.heard()).isEqualTo(IntStream.range(0, 2000).boxed().toList());
  }

  @Test
  void aSilentMemberHoldsItUpUntilTheTimeLimitOrItsDeathButNotInATransactionOrListener() {
    var clock = a.node.channel("clock", ChannelHandler.NONE);
    var waited = new ArrayList<Long>();
    Runnable tryToWait =
        () -> {
          long start = clock.nanoTime();
          waited.add(a.events.awaitRoom(ofMinutes(1)) ? -1 : clock.nanoTime() - start);
        };
    cluster.node("b").powerOff();
    IntStream.range(0, 10).forEach(i -> a.events.publish(large(i)));

    long start = clock.nanoTime();
    assertThat(a.events.awaitRoom(ofSeconds(1))).isFalse();
    assertThat(clock.nanoTime() - start).isEqualTo(ofSeconds(1).toNanos());

    TransactionSynchronizationManager.setActualTransactionActive(true);
    try {
      tryToWait.run();
    } finally {
      TransactionSynchronizationManager.setActualTransactionActive(false);
    }
    a.listener = note -> tryToWait.run();
    a.events.publish(note(10));
    cluster.advance(ofMillis(10));
    assertThat(waited).containsExactly(0L, 0L);

    assertThat(a.events.awaitRoom(ofSeconds(40))).isTrue();
    assertThat(a.node.numMembers()).isOne();
  }

  @Test
  void anImportThatDoesNotWaitCausesOneNoticeASecondAndIsToldOfTheCall(CapturedOutput output) {
    for (int burst = 0; burst < 15; burst++) {
      IntStream.range(0, 100).forEach(i -> a.events.publish(large(i)));
      cluster.advance(ofMillis(100));
    }
    cluster.advance(ofSeconds(5));

    assertThat(b.count(Outcome.MISSED)).isEqualTo(3);
    assertThat(b.heard()).last().isEqualTo("a DROPPED");
    assertThat(output.getOut().lines().filter(line -> line.contains("awaitRoom")))
        .hasSize(2)
        .anyMatch(line -> line.contains("a publishes cluster events faster"))
        .anyMatch(line -> line.contains("Cluster events of a were dropped"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void listenersThatFallBehindAreAProblemAfterTenSeconds(boolean own) {
    var slow = own ? a : b;
    var backlogs = new ArrayList<EventBacklog>();
    var problems = new ArrayList<List<Problem.Code>>();
    slow.listener =
        note -> {
          cluster.advance(ofSeconds(3));
          backlogs.add(slow.events.eventBacklog().orElseThrow());
          problems.add(slow.events.problems().stream().map(Problem::code).toList());
        };

    IntStream.range(0, 5).forEach(i -> a.events.publish(note(i)));
    cluster.advance(ofSeconds(20));

    assertThat(backlogs).map(EventBacklog::waiting).containsExactly(4L, 3L, 2L, 1L, 0L);
    assertThat(backlogs)
        .map(each -> each.oldest().toSeconds())
        .containsExactly(3L, 6L, 9L, 12L, 0L);
    assertThat(problems)
        .containsExactly(
            List.of(), List.of(), List.of(), List.of(Problem.Code.FALLING_BEHIND), List.of());
  }
}
