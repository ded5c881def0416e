package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.Proxies.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Makes the application's changes to shared caches, and sends the eviction of each once. It sends
 * none for what a received eviction causes. Thread-safe.
 */
@SuppressWarnings("ThreadLocalUsage") // Not static: applications in one JVM have separate caches.
final class Changes {

  /** A change of one key or, if that is null, of the whole cache. */
  private record Change(SharedCache cache, @Nullable Object key) {}

  private final SharedCaches.Host host;

  /** The thread's changes in progress, which a cache that wraps another makes twice. */
  private final ThreadLocal<List<Change>> making = new ThreadLocal<>();

  private final ThreadLocal<Boolean> applying = new ThreadLocal<>();

  Changes(SharedCaches.Host host) {
    this.host = host;
  }

  /** Runs a call that changes one key or, if that is null, the whole cache. */
  @Nullable Object make(Call call, SharedCache cache, @Nullable Object key) throws Throwable {
    return make(call, List.of(new Change(cache, key)));
  }

  @Nullable Object clear(Call call, List<SharedCache> caches) throws Throwable {
    return make(call, caches.stream().map(cache -> new Change(cache, null)).toList());
  }

  /** Sends even if the call fails, because the source of the cached data has still changed. */
  private @Nullable Object make(Call call, List<Change> changes) throws Throwable {
    if (isApplying()) {
      return call.proceed();
    }
    var outer = Objects.requireNonNullElse(making.get(), List.<Change>of());
    var all = new ArrayList<>(outer);
    all.addAll(changes);
    making.set(all);
    try {
      changes.forEach(change -> change.cache.copies().misses().changed(change.key));
      return call.proceed();
    } finally {
      making.set(outer);
      boolean deferred = Decorators.defers(call.target(), call.name());
      for (var change : changes) {
        if (!outer.contains(change)) {
          host.send(change.cache.evictionOf(change.key), deferred);
        }
      }
    }
  }

  boolean isMaking(SharedCache cache, Object key) {
    var all = making.get();
    return all != null && all.contains(new Change(cache, key));
  }

  /** Removes entries on this instance only. */
  void apply(Runnable removal) {
    boolean outer = isApplying();
    applying.set(true);
    try {
      removal.run();
    } finally {
      applying.set(outer);
    }
  }

  boolean isApplying() {
    return Boolean.TRUE.equals(applying.get());
  }
}
