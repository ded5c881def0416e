package io.memberlist.cluster.internal.eviction;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Tags;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.test.VirtualCluster;
import io.memberlist.test.VirtualNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * An instance with numbered events and two caches, of which the outer is filled from the inner. A
 * reader fills both again as soon as anything is removed, which is the worst that can happen.
 */
final class Layered implements LocalCaches, EvictionChannel.Listener, ChannelHandler, NodeWatcher {

  static final String INNER = "inner";
  static final String OUTER = "outer";

  final VirtualNode node;
  final Channel events;
  final EventGate gate;
  final Map<String, Integer> database;
  final Map<String, Map<String, Integer>> caches =
      Map.of(INNER, new HashMap<>(), OUTER, new HashMap<>());
  final List<String> changes = new ArrayList<>();
  final List<Integer> heard = new ArrayList<>();
  final Map<Integer, Duration> heardAt = new HashMap<>();
  final List<String> overtaken = new ArrayList<>();
  final List<String> notices = new ArrayList<>();
  IntConsumer listener = event -> {};
  boolean findsKeysAtOnce = true;

  private final VirtualCluster cluster;
  private final EvictionSender outbox = new EvictionSender();

  Layered(VirtualCluster cluster, Map<String, Integer> database, String name, TagPeers peers) {
    this.cluster = cluster;
    this.database = database;
    var tags =
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return Tags.encode(Map.of(TagPeers.TAG, peers.application()));
          }
        };
    node = cluster.add(Config.lan().withImprovements().name(name).delegate(tags).build());
    events = node.memberlist().channel("events", this);
    events.watch(this);
    gate = EvictionChannel.open(node.memberlist(), this, peers, outbox, this).gateFor(events);
    node.restart();
  }

  /** Has the others evict a key, or clear the cache if that is null. */
  void send(String cache, String key) {
    outbox.send(new Eviction(cache, key == null ? null : new KeyText("text", key)));
  }

  void publish(int event) {
    publish(event, gate.mark(), 0);
  }

  /** Publishes as if an eviction had been sent that is slow to arrive; the next one is it. */
  void publishAheadOfAnEviction(int event, int padding) {
    var last = Mark.decode(gate.mark());
    var next = new CacheMessage.Id(last.id().run(), last.id().number() + 1);
    publish(event, new Mark(next, 0, last.ownOnly()).encode(), padding);
  }

  void publish(int event, byte[] mark, int padding) {
    var out = ByteBuffer.allocate(Integer.BYTES + mark.length + padding);
    events.send(out.putInt(event).put(mark).array());
  }

  int read(String key) {
    var inner = caches.get(INNER);
    return caches.get(OUTER).computeIfAbsent(key, k -> inner.computeIfAbsent(k, database::get));
  }

  @Override
  public void received(String sender, byte[] message) {
    int event = ByteBuffer.wrap(message).getInt();
    gate.add(
        sender,
        Arrays.copyOfRange(message, Integer.BYTES, message.length),
        message.length,
        () -> {
          heard.add(event);
          heardAt.put(event, cluster.now());
          listener.accept(event);
        });
  }

  @Override
  public void stopping() {
    gate.stopping();
  }

  @Override
  public Set<String> names() {
    return new LinkedHashSet<>(List.of(INNER, OUTER));
  }

  @Override
  public void clear(String cache) {
    caches.get(cache).clear();
    changed("clear " + cache);
  }

  @Override
  public boolean evict(String cache, KeyText key) {
    if (findsKeysAtOnce) {
      search(cache, List.of(key));
    }
    return findsKeysAtOnce;
  }

  @Override
  public void search(String cache, List<KeyText> keys) {
    for (var key : keys) {
      caches.get(cache).remove(key.text());
      changed("evict " + cache + " " + key.text());
    }
  }

  private void changed(String change) {
    changes.add(change);
    database.keySet().forEach(this::read);
  }

  @Override
  public void clearedTogether(List<String> names, Gap.Cause cause, String reason) {
    notices.add(names + " " + cause);
  }

  @Override
  public void overtaken(String sender) {
    overtaken.add(sender);
  }
}
