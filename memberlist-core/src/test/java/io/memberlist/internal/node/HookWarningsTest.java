package io.memberlist.internal.node;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.internal.node.GuardedHooksTest.Message;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What the node says about a delegate that runs on the protocol thread. */
class HookWarningsTest {

  private final Logger log = (Logger) LoggerFactory.getLogger("io.memberlist");
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final TestRuntime runtime = new TestRuntime();
  private final TransmitLimitedQueue queue = new TransmitLimitedQueue(1, () -> 2);
  private Duration callTime = Duration.ZERO;

  private final Delegate delegate =
      new Delegate() {
        @Override
        public TransmitLimitedQueue broadcastQueue() {
          pass(callTime);
          return queue;
        }
      };

  private final GuardedHooks hooks =
      new LocalNode(
              runtime,
              Config.lan().name("a").delegate(delegate).build(),
              null,
              new Measurements(null))
          .hooks;

  @BeforeEach
  void listen() {
    lines.start();
    log.addAppender(lines);
  }

  @AfterEach
  void end() {
    log.detachAppender(lines);
  }

  private void pass(Duration time) {
    runtime.now.addAndGet(time.toNanos());
  }

  private List<String> warnings() {
    return lines.list.stream()
        .filter(line -> line.getLevel() == Level.WARN)
        .filter(line -> line.getThreadName().equals(Thread.currentThread().getName()))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  @Test
  void aBroadcastFromBeforeTheStartThatFitsIntoNoPacketIsDroppedWithAWarning() {
    queue.queueBroadcast(new Message(new byte[1390]));
    queue.queueBroadcast(new Message(new byte[1391]));

    hooks.onBroadcastQueued(() -> {});

    assertThat(hooks.userBroadcasts(3, 300)).as("a packet that is nearly full").isEmpty();
    assertThat(hooks.userBroadcasts(3, 1393)).hasSize(1);
    assertThat(queue.numQueued()).isZero();
    assertThat(warnings()).singleElement().asString().contains("1390 bytes", "udpBufferSize");
  }

  private void call(Duration time) {
    callTime = time;
    hooks.userBroadcasts(3, 100);
  }

  @Test
  void oneSlowCallJustAfterTheStartIsNoWarningButASecondIs() {
    call(ofMillis(80));
    assertThat(warnings()).isEmpty();

    call(ofMillis(11));
    assertThat(warnings()).singleElement().asString().contains("took more than 10 ms");
  }

  @Test
  void aCallThatBlocksIsAWarningEvenAtTheStart() {
    call(ofSeconds(1));

    assertThat(warnings()).hasSize(1);
  }

  @Test
  void laterTheFirstSlowCallIsAWarning() {
    pass(ofSeconds(31));
    call(ofMillis(11));

    assertThat(warnings()).hasSize(1);
  }
}
