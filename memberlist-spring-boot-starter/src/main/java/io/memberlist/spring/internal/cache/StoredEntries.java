package io.memberlist.spring.internal.cache;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.NullValue;

/**
 * Looks at the entries of a cache, so that no loader runs and no statistic changes. Only maps and
 * Caffeine can show a value that way. For any other store, and for one that hands out copies, the
 * value that the thread has last read or put stands for it, until that key is changed. Thread-safe.
 */
final class StoredEntries {

  private static final class Hit extends WeakReference<Object> {
    final Object key;
    final int version;

    Hit(Object key, Object value, int version) {
      super(value);
      this.version = version;
      this.key = key;
    }
  }

  private final Cache store;
  private final ToIntFunction<Object> versions;
  private final boolean local;
  private final @Nullable Map<?, ?> values;

  @SuppressWarnings("ThreadLocalUsage") // Each cache has its own.
  private final ThreadLocal<@Nullable Hit> lastHit = new ThreadLocal<>();

  StoredEntries(Cache store, ToIntFunction<Object> versions) {
    this.versions = versions;
    this.store = store;
    local = Stores.isLocal(store);
    boolean copies = store instanceof ConcurrentMapCache map && map.isStoreByValue();
    values = local && !copies ? Stores.entries(store) : null;
  }

  boolean needsHits() {
    return values == null;
  }

  void hit(Object key, @Nullable Object value) {
    lastHit.set(new Hit(key, stored(value), versions.applyAsInt(key)));
  }

  boolean isKnownToHave(Object key) {
    return local && Stores.contains(store, key);
  }

  /** Returns the entry that this thread is about to replace with the value. */
  Copies.Entry replacedBy(Object key, @Nullable Object replacement) {
    var hit = needsHits() ? lastHit.get() : null;
    boolean wasRead = hit != null && hit.key.equals(key);
    var read = hit != null && wasRead && hit.version == versions.applyAsInt(key) ? hit.get() : null;
    if (needsHits()) {
      hit(key, replacement);
    }
    return new Copies.Entry() {
      @Override
      public boolean exists() {
        return local ? Stores.contains(store, key) : wasRead;
      }

      @Override
      @SuppressWarnings("ReferenceEquality") // An entity may equal its old version.
      public boolean holds(@Nullable Object value) {
        return values == null
            ? read == stored(value) && exists()
            : values.get(key) == stored(value);
      }
    };
  }

  private static Object stored(@Nullable Object value) {
    return value == null ? NullValue.INSTANCE : value;
  }
}
