package io.memberlist.spring.internal.events;

import static io.memberlist.spring.internal.events.EventMember.note;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A publisher knows when a member has started only to within a round trip, and in doubt delivers.
 * So these tests run in virtual time, where a busy machine cannot stretch that round trip.
 */
class LateJoinerTest {

  private static final Duration ONE_WAY = Duration.ofMillis(50);
  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(0).off();

  @AfterEach
  void end() {
    cluster.close();
  }

  @Test
  void anEarlierEventIsNotReplayed() {
    assertThat(heardByWhoStartsAfter(ONE_WAY.multipliedBy(3))).containsExactly(2);
  }

  @Test
  void anEventThatMayBeFromAfterTheStartIsDelivered() {
    assertThat(heardByWhoStartsAfter(ONE_WAY.dividedBy(2))).containsExactly(1, 2);
  }

  private List<Object> heardByWhoStartsAfter(Duration time) {
    cluster.latency(ONE_WAY, ONE_WAY);
    var a = start("a");
    a.events.publish(note(1));
    cluster.advance(time);

    var b = start("b");
    b.node.join(List.of("a"));
    cluster.awaitConverged();
    a.events.publish(note(2));

    cluster.awaitUntil(() -> b.heard().contains(2), LIMIT);
    return b.heard();
  }

  private EventMember start(String name) {
    var member = new EventMember(cluster.add(name).memberlist());
    member.node.start();
    return member;
  }
}
