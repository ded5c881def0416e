package io.memberlist.spring.internal.events;

import static io.memberlist.spring.internal.events.EventMember.note;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.EvictionChannel;
import io.memberlist.cluster.internal.eviction.EvictionSender;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.cluster.internal.eviction.LocalCaches;
import io.memberlist.spring.internal.cache.ApplicationPeers;
import io.memberlist.test.VirtualCluster;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Events that wait for their sender's evictions, in virtual time. */
class HeldEventsTest {

  private final VirtualCluster cluster = VirtualCluster.of(1).preset(Config::lan).nodes(0).off();

  private static final class Prices implements LocalCaches, EvictionChannel.Listener {
    @Override
    public Set<String> names() {
      return Set.of("prices");
    }

    @Override
    public void clear(String cache) {}

    @Override
    public boolean evict(String cache, KeyText key) {
      return false;
    }

    @Override
    public void search(String cache, List<KeyText> keys) {}
  }

  private EventMember start(String name, EvictionSender outbox) {
    var node = cluster.add(Config.lan().name(name).build()).memberlist();
    var member = new EventMember(node);
    var prices = new Prices();
    var peers = new ApplicationPeers(node, false);
    member.events.orderAfter(EvictionChannel.open(node, prices, peers, outbox, prices));
    node.start();
    return member;
  }

  @AfterEach
  void end() {
    cluster.close();
  }

  @Test
  void afterARestartAHeldEventStillDelaysNoOtherSender() {
    var evictions = new EvictionSender();
    var a = start("a", evictions);
    var b = start("b", new EvictionSender());
    var c = start("c", new EvictionSender());
    b.node.join(List.of("a", "c"));
    cluster.awaitConverged();
    evictions.send(new Eviction("prices", null));
    a.events.publish(note(0)); // The first event behind an eviction makes b watch for its stop.
    cluster.advance(ofSeconds(1));
    b.node.shutdown();
    b.node.start();
    b.node.join(List.of("a", "c"));
    cluster.advance(ofSeconds(30));

    // A cache rests after a search for a key, so the second one keeps the event waiting.
    for (int i = 0; i < 2; i++) {
      evictions.send(new Eviction("prices", new KeyText("text", "tea")));
      cluster.advance(ofMillis(20));
    }
    a.events.publish(note(1));
    cluster.advance(ofMillis(20));
    c.events.publish(note(2));
    cluster.advance(ofSeconds(2));

    assertThat(b.heard()).endsWith(2, 1);
  }
}
