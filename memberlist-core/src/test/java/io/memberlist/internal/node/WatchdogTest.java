package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.Node;
import io.memberlist.Problem;
import io.memberlist.Problem.Code;
import io.memberlist.channel.Channel;
import io.memberlist.internal.channel.HandlerState;
import io.memberlist.internal.core.MemberEvent.Change;
import io.memberlist.internal.core.MemberEvent.Kind;
import io.memberlist.internal.node.Watchdog.Activity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a node finds wrong with itself. No test waits: the watch is asked as if it were later. */
class WatchdogTest {

  private final CountDownLatch entered = new CountDownLatch(1);
  private final CountDownLatch goOn = new CountDownLatch(1);
  private final AtomicLong dropped = new AtomicLong();
  private final TestRuntime clock =
      new TestRuntime() {
        @Override
        public long nanoTime() {
          return System.nanoTime(); // as for activities
        }
      };

  private final Measurements measurements = new Measurements(null);
  private final Activity core = new Activity();
  private final CallbackQueue callbacks =
      CallbackQueueTest.lane(
          new EventDelegate() {
            @Override
            public void notifyJoin(Node node) {
              block();
            }
          },
          measurements);
  private final MessageQueue messages =
      new MessageQueue(
          clock,
          new Delegate() {
            @Override
            public void notifyMsg(byte[] message) {
              block();
            }
          },
          4,
          1000,
          measurements);
  private List<HandlerState> handlers = List.of();
  private final Watchdog watch =
      new Watchdog(core, () -> 0, callbacks, messages, () -> handlers, dropped::get, clock);

  private void block() {
    entered.countDown();
    try {
      goOn.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @AfterEach
  void end() {
    goOn.countDown();
    callbacks.close();
    messages.close();
  }

  private List<Problem> after(int seconds) {
    return watch.problems(clock.nanoTime() + Duration.ofSeconds(seconds).toNanos());
  }

  @Test
  void allIsWellWhileNothingHappens() {
    assertThat(after(3600)).isEmpty();
  }

  private static HandlerState handler(
      String channel, int seconds, boolean holdsUpOthers, int waited) {
    var pending = new Channel.Pending(waited == 0 ? 0 : 7, Duration.ofSeconds(waited));
    return new HandlerState(
        channel,
        Thread.currentThread(),
        Duration.ofSeconds(seconds).toNanos(),
        holdsUpOthers,
        0,
        pending);
  }

  @Test
  void aChannelsHandlerThatHangsOrFallsBehindIsNamed() {
    handlers = List.of(handler("quick", 9, true, 9), handler("worker", 60, false, 0));
    assertThat(after(0)).isEmpty();
    assertThat(watch.isIdle()).isFalse();

    handlers = List.of(handler("prices", 11, true, 0), handler("stock", 1, true, 12));
    var problems = after(0);

    assertThat(problems)
        .map(Problem::code)
        .containsExactly(Code.CALLBACK_BLOCKED, Code.FALLING_BEHIND);
    assertThat(problems.get(0).text())
        .startsWith("The handler of channel prices has not returned for 11 s, in ");
    assertThat(problems.get(1).text())
        .startsWith("7 messages wait for the handler of channel stock, the oldest for 12 s");
  }

  @Test
  void aCallbackThatDoesNotReturnIsNamed() throws Exception {
    new Thread(callbacks).start();
    callbacks.add(new Change(Kind.JOIN, CallbackQueueTest.node("a"), List.of()));
    callbacks.add(new Change(Kind.JOIN, CallbackQueueTest.node("b"), List.of()));
    entered.await();

    assertThat(after(1)).isEmpty();
    assertThat(after(60))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.code()).isEqualTo(Code.CALLBACK_BLOCKED);
          assertThat(problem.text()).startsWith("An event delegate has not returned for 60 s");
          assertThat(problem.text()).endsWith("; waiting behind it: 1");
          assertThat(problem.since()).isBefore(clock.instant(clock.nanoTime()));
        });
  }

  @Test
  void aQueueThatStaysMoreThanHalfFullIsNamed() throws Exception {
    new Thread(messages).start();
    messages.offer(new byte[1]);
    entered.await();
    for (int i = 0; i < 3; i++) {
      messages.offer(new byte[1]);
    }

    assertThat(after(0)).as("a burst").isEmpty();
    assertThat(after(5))
        .extracting(Problem::code, Problem::text)
        .containsExactly(
            tuple(
                Code.QUEUE_FILLING,
                "The queue of messages for the application is 75% full; anything that does not fit is dropped"));
  }

  @Test
  void aProtocolThatDoesNotGoOnIsNamed() {
    core.begin();

    assertThat(after(2)).isEmpty();
    assertThat(after(12))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.code()).isEqualTo(Code.PROTOCOL_STALLED);
          assertThat(problem.text()).startsWith("The protocol thread has been stalled for 12 s");
        });
  }

  @Test
  void packetsThatTheSystemHasDroppedAreAProblemForAMinute() {
    dropped.set(7);
    watch.pollDroppedPackets();
    watch.pollDroppedPackets();

    assertThat(after(50))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.code()).isEqualTo(Code.PACKETS_LOST);
          assertThat(problem.text()).startsWith("The system has dropped 7 packets");
        });
    assertThat(after(70)).isEmpty();
  }
}
