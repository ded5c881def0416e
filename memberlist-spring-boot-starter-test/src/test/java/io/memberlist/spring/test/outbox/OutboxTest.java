package io.memberlist.spring.test.outbox;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.OwnershipChangedEvent;
import io.memberlist.spring.test.MemberlistTest;
import io.memberlist.spring.test.TestCluster;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.event.EventListener;
import org.springframework.test.context.ContextConfiguration;

@MemberlistTest
@ContextConfiguration(classes = OutboxTest.Outbox.class)
class OutboxTest {

  @Autowired private Outbox outbox;

  @Test
  void myInstanceTakesOver(TestCluster cluster) {
    cluster.peer("peer-1").shareKeys();
    assertThat(outbox.open).hasSize(8);

    cluster.peer("peer-1").fail();
    cluster.advance(ofMillis(1500));

    assertThat(outbox.open).hasSize(16);
  }

  @Test
  void aRestartedPeerTakesItsShareBack(TestCluster cluster) {
    var peer = cluster.peer("peer-2");
    var theirs = peer.shareKeys().shards("outbox", 16);
    peer.leave();
    cluster.advance(ofSeconds(2));
    assertThat(outbox.open).hasSize(16);

    peer.restart();
    cluster.advance(ofSeconds(3));

    assertThat(theirs.mine()).hasSize(8).doesNotContainAnyElementsOf(outbox.open);
    cluster.restore();
    assertThat(outbox.open).hasSize(16);
  }

  static class Outbox {

    final Set<Integer> open = ConcurrentHashMap.newKeySet();

    Outbox(Ownership ownership) {
      ownership.shards("outbox", 16);
    }

    @EventListener
    void moved(OwnershipChangedEvent event) {
      open.removeAll(event.lost("outbox"));
      open.addAll(event.gained("outbox"));
    }
  }
}
