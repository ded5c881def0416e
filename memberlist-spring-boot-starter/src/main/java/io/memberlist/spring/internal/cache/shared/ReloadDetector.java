package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.CodeRun.Runners;
import io.memberlist.cluster.internal.eviction.Reloading;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which caches {@linkplain KnownFilling reload}, from annotations, calls and other
 * members, and drops their copies from the times at which no eviction can arrive. Thread-safe.
 */
public final class ReloadDetector {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final int MOST_HEARD = 10_000;

  private final SharedCaches caches;
  private final SharedCaches.Host host;
  private final Set<String> annotated = ConcurrentHashMap.newKeySet();

  /** How other members fill their caches, which need not exist here yet. */
  private final LinkedHashMap<String, Filling> heard = new LinkedHashMap<>();

  /** The caches that the node's start has left with entries, because they had no loader then. */
  private final Set<String> keptAtStart = ConcurrentHashMap.newKeySet();

  private boolean hasForgotten;
  private volatile boolean left;

  ReloadDetector(SharedCaches caches, SharedCaches.Host host) {
    this.caches = caches;
    this.host = host;
  }

  /** Tells a cache that has just been shared what is known of it. */
  synchronized void inform(SharedCache cache) {
    cache
        .filling()
        .filledHere(annotated.contains(cache.name()) ? Filling.BY_LOADER : Filling.UNKNOWN);
    cache.filling().filledElsewhere(heard.getOrDefault(cache.name(), Filling.UNKNOWN));
  }

  /** Notes the names in the annotations that load, such as {@code @Cacheable}. */
  void annotated(Set<String> names) {
    annotated.addAll(names);
    caches.named(names).forEach(cache -> filled(cache, Filling.BY_LOADER));
  }

  /** Notes how this instance fills a cache. */
  void filled(SharedCache cache, Filling filling) {
    if (!cache.filling().filledHere(filling)) {
      return;
    }
    if (isNews(cache)) {
      host.tell(noticeOf(cache));
    }
    cache.sparedClears().catchUp();
    if (filling == Filling.BY_LOADER && keptAtStart.remove(cache.name())) {
      cache.incoming().clearStores();
      host.droppedEarlyEntries(List.of(cache.name()));
    }
  }

  /** Notes that a put has answered a miss, on whichever thread. Only a request's shows copies. */
  void missAnswered(SharedCache cache, Runners runners) {
    if (runners == Runners.ONE && cache.filling().missAnswered()) {
      cache.sparedClears().catchUp();
    }
  }

  /**
   * Returns the caches that reload here. Even an instance may lack the annotation, as a worker
   * does.
   */
  List<Reloading> news() {
    return caches.named(caches.known()).stream()
        .filter(this::isNews)
        .map(ReloadDetector::noticeOf)
        .toList();
  }

  private boolean isNews(SharedCache cache) {
    return cache.filling().here().reloads() && caches.selects(cache.name());
  }

  private static Reloading noticeOf(SharedCache cache) {
    return new Reloading(cache.name(), cache.filling().here() == Filling.BY_LOADER);
  }

  /** Notes that a cache reloads on another member, and sends the puts that came too early. */
  void heard(Reloading notice) {
    synchronized (this) {
      var filling = notice.byLoader() ? Filling.BY_LOADER : Filling.BY_REQUESTS;
      heard.merge(notice.cache(), filling, Filling::and);
      if (heard.size() > MOST_HEARD) {
        heard.pollFirstEntry();
        if (!hasForgotten) {
          hasForgotten = true;
          log.warn(
              "More than {} caches reload on other members, so the oldest are forgotten. If this"
                  + " instance begins to use one of those, its puts stay local until it has read",
              MOST_HEARD);
        }
      }
    }
    for (var cache : caches.named(List.of(notice.cache()))) {
      inform(cache);
      cache.sparedClears().catchUp();
      caches.sender().sendUnsent(cache);
    }
  }

  /** Drops the copies that were loaded before the node could receive evictions. */
  public void dropEarlyEntries() {
    var dropped = new ArrayList<String>();
    for (var cache : caches.named(caches.names())) {
      cache.stores().forEach(store -> caches.share(cache.name(), store));
      cache.incoming().clearRegions();
      if (cache.mayHaveEntries()) {
        keptAtStart.add(cache.name()); // First, because a loader may be found at any time.
      }
      if (cache.filling().here() == Filling.BY_LOADER) {
        cache.incoming().clearStores();
        if (keptAtStart.remove(cache.name())) {
          dropped.add(cache.name());
        }
      }
    }
    if (!dropped.isEmpty()) {
      host.droppedEarlyEntries(dropped);
    }
  }

  public boolean hasLeft() {
    return left;
  }

  /** Says whether the node has left the cluster. From then on, no copy is kept. */
  public void setLeft(boolean hasLeft) {
    boolean leaves = hasLeft && !left;
    left = hasLeft;
    if (leaves) {
      for (var cache : caches.named(caches.names())) {
        cache.incoming().clearRegions();
        if (cache.filling().reloads()) {
          cache.incoming().clearStores();
        }
      }
    }
  }
}
