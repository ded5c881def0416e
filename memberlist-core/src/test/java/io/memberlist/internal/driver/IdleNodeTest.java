package io.memberlist.internal.driver;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.PingDelegate;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;

/** A node stops checking on itself while it is idle, and still logs what goes wrong later. */
@Tag("long")
@Tag("sockets")
class IdleNodeTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  private final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final Queue<String> lines = new ConcurrentLinkedQueue<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.memberlist.state");
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          lines.add(event.getFormattedMessage());
        }
      };

  @BeforeEach
  void readTheLog() {
    appender.start();
    logger.addAppender(appender);
  }

  @AfterEach
  void release() {
    released.complete(true);
    logger.detachAppender(appender);
  }

  /** Returns two joined nodes once the timer thread of the first waits without a deadline. */
  private List<Memberlist> idlePair(UnaryOperator<Config.Builder> settings) {
    var pair = nodes.pair(settings);
    Nodes.eventually(() ->
        Thread.getAllStackTraces().keySet().stream()
            .filter(thread -> thread.getName().equals("memberlist-a-deadlines"))
            .anyMatch(thread -> thread.getState() == Thread.State.WAITING));
    return pair;
  }

  private void awaitLine(String beginning) {
    Nodes.eventually(() -> lines.stream().anyMatch(line -> line.startsWith(beginning)));
  }

  @Test
  void aCallbackThatDoesNotReturnIsLogged() {
    var blocking =
        new Delegate() {
          @Override
          public void notifyMsg(byte[] message) {
            released.join();
          }
        };
    var pair = idlePair(config -> config.delegate(blocking));

    pair.get(1).sendBestEffort(pair.get(0).localNode(), new byte[1]);

    awaitLine("Delegate.notifyMsg has not returned");
  }

  @Test
  void aStalledProtocolThreadIsLogged() {
    var stall = new CompletableFuture<Boolean>();
    var stalling =
        new PingDelegate() {
          @Override
          public byte[] ackPayload() {
            if (stall.isDone() && Thread.currentThread().getName().startsWith("memberlist-a-")) {
              released.join();
            }
            return new byte[0];
          }
        };
    // only b probes, so that a has no acks to report to its delegate
    idlePair(config ->
        config.build().name().equals("a")
            ? config.ping(stalling).probeInterval(Duration.ZERO)
            : config.probeInterval(Duration.ofSeconds(2)).probeTimeout(Duration.ofSeconds(1)));

    stall.complete(true);

    awaitLine("The protocol thread has been stalled");
  }
}
