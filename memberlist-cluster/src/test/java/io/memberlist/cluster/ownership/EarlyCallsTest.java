package io.memberlist.cluster.ownership;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Ownership;
import io.memberlist.test.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** The application asks what it owns before its instance first owns keys. */
class EarlyCallsTest {

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(2).joined();
  private final Logger logger = (Logger) LoggerFactory.getLogger("io.memberlist.cluster.ownership");
  private final Level level = logger.getLevel();
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final List<Boolean> answersInListener = new ArrayList<>();
  private ManagedOwnership ownership;

  @BeforeEach
  void start() {
    log.start();
    logger.addAppender(log);
    logger.setLevel(Level.INFO);
    ownership =
        Ownership.builder(cluster.node(1).memberlist(), "shop")
            .listener(change -> answersInListener.add(ownership.isMine("acme")))
            .build();
  }

  @AfterEach
  void stop() {
    cluster.close();
    logger.detachAppender(log);
    logger.setLevel(level);
  }

  private List<String> lines() {
    return log.list.stream().map(Object::toString).filter(line -> line.contains("isMine")).toList();
  }

  @ParameterizedTest(name = "shards: {0}")
  @ValueSource(booleans = {false, true})
  void oneLineExplainsTheAnswer(boolean shards) {
    ownership.setReady(true);

    for (int i = 0; i < 3; i++) {
      assertThat(
              shards ? ownership.shards("outbox", 4).mine().contains(0) : ownership.isMine("acme"))
          .isFalse();
    }

    assertThat(lines())
        .singleElement()
        .asString()
        .contains("INFO", "node-1", "OwnershipChangedEvent");
  }

  @Test
  void anApplicationThatWaitsForItsListenerIsToldNothing() {
    assertThat(ownership.shards("outbox", 4)).hasToString("outbox [] of 4");
    assertThat(ownership.of("billing").shards("outbox", 4).mine()).isEmpty();
    ownership.setReady(true);
    cluster.advance(ofSeconds(10));
    assertThat(answersInListener).startsWith(false).endsWith(true);

    ownership.setReady(false);
    cluster.advance(ofSeconds(10));

    assertThat(ownership.isMine("acme")).isFalse();
    assertThat(lines()).isEmpty();
  }
}
