package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Delegate;
import io.memberlist.metrics.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageQueueTest {

  private final List<Integer> received = new ArrayList<>();
  private final Measurements measurements = new Measurements(null);
  private final MessageQueue lane =
      new MessageQueue(new TestRuntime(), new Recorder(), 2, 1000, measurements);

  @Test
  void messagesArriveInTheirOrder() {
    lane.offer(new byte[1]);
    lane.offer(new byte[2]);
    lane.close();

    lane.run();

    assertThat(received).containsExactly(1, 2);
  }

  @Test
  void aMessageOfAPacketThatFindsNoRoomIsDroppedAndCounted() {
    lane.offer(new byte[1]);
    lane.offer(new byte[1]);

    boolean taken = lane.offer(new byte[1]);

    assertThat(taken).isFalse();
    assertThat(measurements.statistics().get(Metric.PACKETS_DROPPED_QUEUE_FULL)).isEqualTo(1);
  }

  @Test
  void theLaneIsBoundInBytesAsWell() {
    lane.offer(new byte[990]);

    assertThat(lane.offer(new byte[11])).isFalse();
    assertThat(lane.offer(new byte[10])).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"32, 16", "64, 32", "128, 64", "4096, 64"})
  void itTakesHalfTheHeapAndAtMost64MiB(long heapMiB, long queueMiB) {
    assertThat(MessageQueue.capacityBytes(heapMiB << 20)).isEqualTo(queueMiB << 20);
  }

  @Test
  void anEmptyQueueTakesOneMessageOfAnySize() throws Exception {
    assertThat(lane.offer(new byte[5000], 0)).isTrue();
    assertThat(lane.offer(new byte[1], 0)).isFalse();
    lane.close();
    lane.run();

    assertThat(received).containsExactly(5000);
  }

  @Test
  void messagesOfStreamsAreBoundOnlyInBytesAndLeavePacketsTheirPlaces() throws Exception {
    for (int i = 0; i < 5; i++) {
      assertThat(lane.offer(new byte[1], 0)).isTrue();
    }

    assertThat(lane.fillRatio()).isLessThan(0.5);
    assertThat(List.of(lane.offer(new byte[2]), lane.offer(new byte[3]), lane.offer(new byte[4])))
        .containsExactly(true, true, false);
    assertThat(lane.offer(new byte[5], 0)).isTrue();
    lane.close();
    lane.run();
    assertThat(received).containsExactly(1, 1, 1, 1, 1, 2, 3, 5);
    assertThat(lane.fillRatio()).isZero();
  }

  @Test
  void tinyMessagesOfStreamsCountWithTheMemoryThatTheyTake() throws Exception {
    for (int i = 0; i < 100; i++) {
      lane.offer(new byte[1], 0);
    }

    assertThat(lane.size()).isEqualTo(15);
  }

  @Test
  void aMessageOfAStreamWaitsForRoom() throws Exception {
    lane.offer(new byte[1000]);
    var waiting =
        CompletableFuture.supplyAsync(this::offerPatiently, body -> new Thread(body).start());
    var thread = new Thread(lane);

    thread.start();

    await().until(waiting::isDone);
    assertThat(waiting.get()).isTrue();
    lane.close();
    thread.join(60_000);
    assertThat(received).containsExactly(1000, 50);
  }

  @Test
  void burstsArriveWholeAndTheThreadSleepsAfterEach() throws Exception {
    var thread = new Thread(lane);
    thread.start();

    for (int burst = 1; burst <= 3; burst++) {
      lane.lock.lock(); // so that the thread finds both messages when it wakes
      try {
        lane.offer(new byte[burst]);
        lane.offer(new byte[10 + burst]);
      } finally {
        lane.lock.unlock();
      }
      await().until(() -> lane.size() == 0 && thread.getState() == Thread.State.WAITING);
    }

    lane.close();
    thread.join(60_000);
    assertThat(received).containsExactly(1, 11, 2, 12, 3, 13);
  }

  @Test
  void aMessageOfAStreamIsGivenUpAtItsDeadline() throws Exception {
    lane.offer(new byte[1000]);

    assertThat(lane.offer(new byte[1], 1)).isFalse();
  }

  @Test
  void aDelegateThatThrowsGetsTheNextMessage() {
    lane.offer(new byte[0]);
    lane.offer(new byte[7]);
    lane.close();

    lane.run();

    assertThat(received).containsExactly(7);
  }

  private boolean offerPatiently() {
    try {
      return lane.offer(new byte[50], TimeUnit.SECONDS.toNanos(60));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private final class Recorder implements Delegate {
    @Override
    public void notifyMsg(byte[] message) {
      if (message.length == 0) {
        throw new IllegalStateException("from the application");
      }
      received.add(message.length);
    }
  }
}
