package io.memberlist.spring.internal.node.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.Config;
import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.NoSeedReachableException;
import io.memberlist.SeedFailure;
import io.memberlist.join.Backoff;
import io.memberlist.join.JoinFailure;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.node.events.EventQueue;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;

/** A join that fails is worth a warning only if the seeds cannot merely be starting too. */
class JoinLogTest {

  private final Logger logger = (Logger) LoggerFactory.getLogger("io.memberlist.spring.join");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private Instant now = Instant.EPOCH;
  private int attempts;
  private final Memberlist node =
      Memberlist.of(Config.lan().name("a").bindAddr("127.0.0.1").bindPort(0).build());
  private final JoinTask task =
      new JoinTask(
          node,
          List::of,
          () -> true,
          new MemberlistProperties.Join(),
          Backoff.DEFAULT,
          new EventQueue(new MemberlistProperties()),
          BeanUtils.instantiateClass(JoinBoard.class),
          Thread::new,
          () -> now);

  @BeforeEach
  void listen() {
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    log.start();
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
    logger.setLevel(null);
    node.shutdown();
  }

  private List<Level> failAt(int second, String reason) {
    log.list.clear();
    now = Instant.ofEpochSecond(second);
    var seed =
        new SeedFailure(
            "b", new InetSocketAddress("127.0.0.1", 1), reason, new MemberlistException(reason));
    var cause = new NoSeedReachableException(List.of(seed));
    task.onFailure(
        ++attempts,
        new JoinFailure(List.of("b"), new JoinResult(0, 0, List.of()), cause, false),
        Duration.ofSeconds(1));
    return log.list.stream().map(ILoggingEvent::getLevel).toList();
  }

  @Test
  void seedsThatDoNotAnswerAreWarnedOfAfterThirtySeconds() {
    assertThat(failAt(0, "connection refused")).containsExactly(Level.INFO);
    assertThat(failAt(29, "connection refused")).isEmpty();
    assertThat(failAt(30, "connection refused")).containsExactly(Level.WARN);
    assertThat(failAt(33, "connection refused")).isEmpty();
  }

  @Test
  void aWrongKeyIsWarnedOfAtOnce() {
    assertThat(failAt(0, "could not decrypt the answer")).containsExactly(Level.WARN);
  }

  /** The reader may use nothing but the member list, and knows no key but the encryption key. */
  @Test
  void theWarningSaysWhatFollowsForAnApplicationWithoutJobsOrOwnership() {
    node.start();

    failAt(0, "could not decrypt the answer");

    assertThat(logged(Level.WARN))
        .singleElement()
        .asString()
        .contains("sees no other members", "If it has @RunOnCoordinator jobs")
        .doesNotContain("owns no keys");
  }

  private void findOnlyItself(String... seeds) {
    node.start();
    var cause = new MemberlistException("only this node itself answered");
    for (int attempt = 1; attempt <= 3; attempt++) {
      task.onFailure(
          attempt,
          new JoinFailure(List.of(seeds), new JoinResult(1, 0, List.of()), cause, true),
          Duration.ofSeconds(1));
    }
  }

  private List<String> logged(Level level) {
    return log.list.stream()
        .filter(line -> line.getLevel().equals(level))
        .map(ILoggingEvent::getFormattedMessage)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost:7946", "LOCALHOST", "[::1]:7946", "localhost 127.0.0.1"})
  void anInstanceThatIsAloneSaysThatItsSeedsAreOnLoopback(String seeds) {
    findOnlyItself(seeds.split(" "));

    assertThat(logged(Level.WARN)).isEmpty();
    assertThat(logged(Level.INFO))
        .singleElement(STRING)
        .startsWith("This node is alone")
        .contains("instances on other hosts cannot find");
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders-gossip", "localhost:7946 a/10.0.0.5:7946"})
  void theFirstInstanceWithOtherSeedsDoesNot(String seeds) {
    findOnlyItself(seeds.split(" "));

    assertThat(logged(Level.WARN)).isEmpty();
    assertThat(logged(Level.INFO)).singleElement(STRING).doesNotContain("other hosts");
  }
}
