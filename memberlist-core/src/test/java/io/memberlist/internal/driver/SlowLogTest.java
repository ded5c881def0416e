package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.memberlist.Memberlist;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** A log that nobody reads: a full pipe, a disk that hangs. */
@Tag("sockets")
class SlowLogTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  private final CountDownLatch blocked = new CountDownLatch(1);
  private final CountDownLatch readAgain = new CountDownLatch(1);
  private final Queue<String> lines = new ConcurrentLinkedQueue<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.memberlist");
  private final UnsynchronizedAppenderBase<ILoggingEvent> pipe =
      new UnsynchronizedAppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (event.getThreadName().startsWith("memberlist-a-")) {
            blocked.countDown();
            try {
              readAgain.await();
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
            lines.add(event.getFormattedMessage());
          }
        }
      };

  @AfterEach
  void readTheLog() {
    readAgain.countDown();
    logger.detachAppender(pipe);
  }

  @Test
  void theProtocolGoesOnWhileTheLogTakesNothing() throws Exception {
    Memberlist a = nodes.start("a");
    pipe.start();
    logger.addAppender(pipe);

    var b = nodes.start("b");
    b.join(List.of(Nodes.seed(a)));
    blocked.await();
    Nodes.members(a, 2);

    assertThat(b.ping("a", a.localNode().address())).isPositive();

    readAgain.countDown();
    Nodes.eventually(() -> lines.stream().anyMatch(line -> line.startsWith("Node b joined at")));
  }
}
