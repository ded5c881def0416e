package io.memberlist.internal.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.internal.log.Logs.MemberLog;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class MemberLogTest {

  private final Logger logger = (Logger) LoggerFactory.getLogger("io.memberlist.test.members");
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private long now;
  private final MemberLog log =
      new MemberLog(new RateLimitedLog(new RateLimitedLog.Process(logger), () -> now), () -> now);

  @BeforeEach
  void listen() {
    logger.setAdditive(false);
    logger.setLevel(Level.INFO);
    lines.start();
    logger.addAppender(lines);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(lines);
  }

  private void tell(String name, String state, String text) {
    log.write(
        new LogEvent(
            LogEvent.Level.INFO, "state", text, text, Map.of("node", name, "state", state)));
  }

  private List<String> texts() {
    return lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }

  @Test
  void everyMemberOfAClusterThatStartsAtOnceIsNamed() {
    for (int i = 1; i <= 29; i++) {
      tell("pod-" + i, "alive", "Node pod-" + i + " joined");
    }
    log.flush();

    assertThat(texts()).hasSize(21).startsWith("Node pod-1 joined");
    assertThat(texts().get(20))
        .isEqualTo(
            "9 more nodes joined: pod-21, pod-22, pod-23, pod-24, pod-25, pod-26, pod-27, pod-28,"
                + " pod-29");
  }

  @Test
  void aMemberThatComesAndGoesIsToldOfEachTime() {
    for (int i = 0; i < 2; i++) {
      tell("a", "alive", "Node a joined");
      tell("a", "dead", "Node a failed");
    }

    assertThat(texts())
        .containsExactly("Node a joined", "Node a failed", "Node a joined", "Node a failed");
  }

  @Test
  void ofManyOnlyTheFirstNamesAreTold() {
    for (int i = 1; i <= 100_020; i++) {
      tell("m" + i, "alive", "Node m" + i + " joined");
    }
    tell("m1", "left", "Node m1 left");
    log.flush();
    log.flush();

    assertThat(texts().subList(20, texts().size()))
        .containsExactly(
            "100000 more nodes joined: m21, m22, m23, m24, m25, m26, m27, m28, m29, m30, ...",
            "1 more node left: m1");
  }

  @Test
  void aSummaryOfFailuresIsAWarningAsEachOfThemWouldBe() {
    for (int i = 1; i <= 21; i++) {
      tell("m" + i, "alive", "Node m" + i + " joined");
    }
    var failure = new LogEvent(LogEvent.Level.WARN, "state", "Node m1 failed");
    log.write(failure.with(Map.of("node", "m1", "state", "dead")));
    log.flush();

    assertThat(lines.list.subList(20, 22))
        .extracting(line -> line.getLevel() + " " + line.getFormattedMessage())
        .containsExactly("INFO 1 more node joined: m21", "WARN 1 more node failed: m1");
  }

  @Test
  void afterAMinuteEachHasItsLineAgain() {
    for (int i = 0; i < 21; i++) {
      tell("a" + i, "alive", "Node a" + i + " joined");
    }
    log.flush();
    now += TimeUnit.MINUTES.toNanos(1);
    tell("b", "alive", "Node b joined");

    assertThat(texts()).last().isEqualTo("Node b joined");
  }
}
