package io.memberlist.cluster.internal.eviction;

import io.memberlist.Memberlist;
import io.memberlist.channel.Gap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** One process with two caches. For comparison, it can send the same bytes as plain events. */
public final class Caching implements LocalCaches, EvictionChannel.Listener {

  /** The keys for which "prices" holds a value. */
  public final Set<String> cached = new HashSet<>();

  final Set<String> heard = new HashSet<>();
  final Set<String> written = new HashSet<>();
  final List<String> clears = new ArrayList<>();
  private final BiConsumer<String, String> sender;

  public Caching(Memberlist node, boolean evictions) {
    if (evictions) {
      var out = new EvictionSender();
      EvictionChannel.open(node, this, new TagPeers(null, true), out, this);
      sender = (cache, key) -> out.send(eviction(cache, key));
    } else {
      var events = node.channel("events", (from, message) -> {});
      var id = new CacheMessage.Id(1, 1);
      sender =
          (cache, key) -> events.send(new CacheMessage.Evict(id, eviction(cache, key)).encode());
    }
  }

  private static Eviction eviction(String cache, String key) {
    return new Eviction(cache, new KeyText("text", key));
  }

  public void change(String cache, String key) {
    evict(cache, new KeyText("text", key), Eviction.NO_DIGEST);
    written.add(key);
    sender.accept(cache, key);
  }

  @Override
  public Set<String> names() {
    return Set.of("prices", "stock");
  }

  @Override
  public void clear(String cache) {
    if (cache.equals("prices")) {
      cached.clear();
    }
  }

  @Override
  public boolean evict(String cache, KeyText key) {
    heard.add(key.text());
    cached.remove(key.text());
    return true;
  }

  @Override
  public void search(String cache, List<KeyText> keys) {
    throw new AssertionError("every key is found at once");
  }

  @Override
  public void cleared(String cache, Instant time, Gap.Cause cause, String reason) {
    clears.add(cache + ": " + reason);
  }
}
