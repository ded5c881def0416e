package io.memberlist.spring.internal.node.events;

import static io.memberlist.spring.internal.node.Nodes.address;
import static io.memberlist.spring.internal.node.Nodes.await;
import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.Problem;
import io.memberlist.spring.event.MemberlistStartedEvent;
import io.memberlist.spring.event.MemberlistStoppedEvent;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.internal.node.EventRecorder;
import io.memberlist.spring.internal.node.Peers;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;

/** Listeners that take long. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class EventBacklogTest {

  @RegisterExtension private final Peers peers = new Peers();

  @Test
  void aSlowListenerStillGetsWhatHappenedBeforeTheEnd() {
    var recorder = new EventRecorder();
    var entered = new CountDownLatch(1);
    var release = new CountDownLatch(1);
    runner()
        .withBean("slow", ApplicationListener.class, () -> slow(entered, release))
        .withBean("recorder", EventRecorder.class, () -> recorder)
        .run(context -> {
          entered.await();
          var b = peers.join("b", address(context.getBean(Memberlist.class)));
          await().until(() -> context.getBean(MemberlistEventPublisher.class).pending() >= 2);
          assertThat(b.numMembers()).isEqualTo(2);
          release.countDown();
        });

    assertThat(recorder.saw(NodeJoinedEvent.class, "b")).isTrue();
    assertThat(recorder.numbered().get(recorder.numbered().size() - 1))
        .isInstanceOf(MemberlistStoppedEvent.class);
    recorder.assertGapless();
  }

  @Tag("long")
  @Test
  void aListenerThatNeverReturnsDelaysTheEndForALimitedTime(CapturedOutput output) {
    var entered = new CountDownLatch(1);
    var never = new CountDownLatch(1);
    runner()
        .withPropertyValues("memberlist.name=stuck")
        .withBean("slow", ApplicationListener.class, () -> slow(entered, never))
        .run(context -> entered.await());

    assertThat(output).contains("Dropped 3 undelivered events at shutdown");
    await()
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("memberlist-stuck-events")));
  }

  @Test
  void aListenerThatDoesNotReturnIsAProblem() {
    var entered = new CountDownLatch(1);
    var release = new CountDownLatch(1);
    runner()
        .withBean("slow", ApplicationListener.class, () -> slow(entered, release))
        .run(context -> {
          var publisher = context.getBean(MemberlistEventPublisher.class);
          entered.await();

          assertThat(publisher.problems()).isEmpty();
          assertThat(publisher.problems(Instant.now().plusSeconds(20)))
              .extracting(Problem::text)
              .singleElement()
              .asString()
              .contains("EventBacklogTest", " has not returned for ");
          release.countDown();
        });
  }

  @Test
  void aListenerThatLeavesItsThreadInterruptedDoesNotEndTheDelivery() {
    var recorder = new EventRecorder();
    ApplicationListener<NodeJoinedEvent> interrupting = event -> Thread.currentThread().interrupt();
    runner()
        .withBean("interrupting", ApplicationListener.class, () -> interrupting)
        .withBean("recorder", EventRecorder.class, () -> recorder)
        .run(context -> {
          var seed = address(context.getBean(Memberlist.class));
          peers.join("b", seed);
          await().until(() -> recorder.saw(NodeJoinedEvent.class, "b"));
          peers.join("c", seed);
          await().until(() -> recorder.saw(NodeJoinedEvent.class, "c"));
        });
  }

  @Test
  void aTestCanWaitUntilTheListenersAreDone() {
    var recorder = new EventRecorder();
    var entered = new CountDownLatch(1);
    var release = new CountDownLatch(1);
    runner()
        .withBean("slow", ApplicationListener.class, () -> slow(entered, release))
        .withBean("recorder", EventRecorder.class, () -> recorder)
        .run(context -> {
          var publisher = context.getBean(MemberlistEventPublisher.class);
          entered.await();
          assertThat(publisher.awaitDelivered(Duration.ofMillis(10))).isFalse();

          release.countDown();
          assertThat(publisher.awaitDelivered(Duration.ofMinutes(1))).isTrue();
          assertThat(recorder.numbered()).hasSize(2);
        });
  }

  private static ApplicationListener<NodeJoinedEvent> slow(
      CountDownLatch entered, CountDownLatch release) {
    return event -> {
      entered.countDown();
      try {
        release.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    };
  }

  @Test
  void theTimestampIsWhenItHappenedNotWhenItWasDelivered() {
    var recorder = new EventRecorder();
    var entered = new CountDownLatch(1);
    var release = new CountDownLatch(1);
    runner()
        .withBean("slow", ApplicationListener.class, () -> slow(entered, release))
        .withBean("recorder", EventRecorder.class, () -> recorder)
        .run(context -> {
          entered.await();
          long before = System.currentTimeMillis();
          await().until(() -> System.currentTimeMillis() > before);
          release.countDown();
          await().until(() -> recorder.numbered().size() >= 2);
          assertThat(recorder.of(MemberlistStartedEvent.class).get(0).getTimestamp())
              .isLessThanOrEqualTo(before);
        });
  }

  @Test
  void aBacklogIsLoggedOncePerTimeItIsReached(CapturedOutput output) throws Exception {
    var queue = new EventQueue(true, 3);
    for (int i = 0; i < 5; i++) {
      queue.add(MemberlistStoppedEvent::new);
    }
    assertThat(queue.clear()).isEqualTo(5);
    for (int i = 0; i < 4; i++) {
      queue.add(MemberlistStoppedEvent::new);
    }

    assertThat(output.toString().split("3 events are queued", -1)).hasSize(3);
  }

  @Test
  void whenTooManyEventsWaitFurtherChangesWaitInTheNode() throws Exception {
    var queue = new EventQueue(true, 1, 2);
    queue.addChange(MemberlistStoppedEvent::new);
    queue.addChange(MemberlistStoppedEvent::new);
    var node = new Thread(() -> queue.addChange(MemberlistStoppedEvent::new));
    node.start();
    await().until(() -> node.getState() == Thread.State.TIMED_WAITING);
    assertThat(queue.size()).isEqualTo(2);

    queue.take();
    queue.markFinished(1);

    node.join();
    assertThat(queue.size()).isEqualTo(2);
  }
}
