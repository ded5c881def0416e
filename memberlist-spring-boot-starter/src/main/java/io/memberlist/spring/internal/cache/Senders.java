package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.CacheMessage.Id;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the last eviction of each member from each cache, to tell which caches a member was
 * evicting when it failed. Times are nanoseconds of the node's clock. Not thread-safe.
 */
final class Senders {

  /** The last eviction from a cache that arrived from one process. */
  record Last(String sender, String cache, Id id, long at) {}

  private record Source(long run, String cache) {}

  /** Far more than a cluster has members, so that only long gone ones are forgotten. */
  private static final int MOST_SENDERS = 10_000;

  /** Bounds what a member that restarts under the same name leaves behind. */
  private static final int MOST_SOURCES = 256;

  private static final class Sender {
    final Map<Source, Last> evictions = new LinkedHashMap<>(4, 0.75f, true);
    long run;

    /** Whether that run has stopped or failed. Its name may be alive as a process that is quiet. */
    boolean ended;

    /** When the sender was first suspected, which is closer to its failure than the verdict. */
    @Nullable Long doubtedAt;

    /** When it was found alive again, perhaps as a new process of the same name. */
    @Nullable Long aliveAt;

    boolean mayBeGone(Last last, Set<String> alive) {
      return ended || last.id.run() != run || !alive.contains(last.sender);
    }
  }

  private final Map<String, Sender> senders = new LinkedHashMap<>(16, 0.75f, true);
  private final long shortlyNanos;

  /** Takes how long before its failure a member's eviction counts as recent. */
  Senders(Duration shortly) {
    this.shortlyNanos = shortly.toNanos();
  }

  void heard(String name, String cache, Id id, long now) {
    var sender = senders.computeIfAbsent(name, unused -> new Sender());
    sender.run = id.run();
    sender.ended = false;
    sender.evictions.put(new Source(id.run(), cache), new Last(name, cache, id, now));
    trim(sender.evictions, MOST_SOURCES);
    trim(senders, MOST_SENDERS);
  }

  /** Notes that the process which was last heard under a name has stopped or failed. */
  void ended(String name) {
    var sender = senders.get(name);
    if (sender != null) {
      sender.ended = true;
    }
  }

  private static void trim(Map<?, ?> leastRecentFirst, int most) {
    if (leastRecentFirst.size() > most) {
      leastRecentFirst.remove(leastRecentFirst.keySet().iterator().next());
    }
  }

  /** Returns whether this node has that eviction of the member, or a later one. */
  boolean has(String name, String cache, Id id) {
    var sender = senders.get(name);
    var last = sender == null ? null : sender.evictions.get(new Source(id.run(), cache));
    return last != null && last.id.number() >= id.number();
  }

  void membersChanged(Set<String> alive, long now) {
    senders.forEach(
        (name, sender) -> {
          if (alive.contains(name)) {
            if (sender.aliveAt == null) {
              sender.aliveAt = now;
            }
          } else if (sender.doubtedAt == null || sender.aliveAt != null) {
            sender.doubtedAt = now;
            sender.aliveAt = null;
          }
        });
  }

  /** Returns the caches that a member was evicting shortly before it failed. */
  List<String> evictingBeforeFailure(String name, long now) {
    var sender = senders.get(name);
    if (sender == null) {
      return List.of();
    }
    boolean longRefuted = sender.aliveAt != null && now - sender.aliveAt > shortlyNanos;
    long failedAt = sender.doubtedAt == null || longRefuted ? now : sender.doubtedAt;
    return of(name, failedAt - shortlyNanos).stream().map(Last::cache).distinct().toList();
  }

  /** Returns the last evictions of a member that arrived since the given time. */
  List<Last> of(String name, long since) {
    var sender = senders.get(name);
    return sender == null
        ? List.of()
        : sender.evictions.values().stream().filter(last -> last.at - since >= 0).toList();
  }

  /** Returns the last evictions since the given time of the processes that may be gone. */
  List<Last> ofEnded(Set<String> alive, long since) {
    return ofEnded(alive).stream().filter(last -> last.at - since >= 0).toList();
  }

  /** Returns the same for the processes of one name. */
  List<Last> ofEnded(String name, Set<String> alive, long since) {
    var sender = senders.get(name);
    return sender == null
        ? List.of()
        : of(name, since).stream().filter(last -> sender.mayBeGone(last, alive)).toList();
  }

  private List<Last> ofEnded(Set<String> alive) {
    var ended = new ArrayList<Last>();
    for (var sender : senders.values()) {
      sender.evictions.values().stream()
          .filter(last -> sender.mayBeGone(last, alive))
          .forEach(ended::add);
    }
    return ended;
  }

  /** Returns for each cache the latest eviction among the processes that may be gone. */
  List<Last> latestOfEnded(Set<String> alive) {
    var latest = new LinkedHashMap<String, Last>();
    for (var last : ofEnded(alive)) {
      latest.merge(last.cache, last, (one, other) -> one.at - other.at >= 0 ? one : other);
    }
    return List.copyOf(latest.values());
  }

  /** Forgets all, because times of different starts of the node cannot be compared. */
  void clear() {
    senders.clear();
  }
}
