package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.cache.keys.KeyCodec;
import io.memberlist.spring.internal.cache.stores.Stores;
import java.lang.ref.WeakReference;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.support.NullValue;

/** Turns the application's changes to one shared cache into the evictions that others get. */
final class OutgoingEvictions {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private final SharedCache cache;
  private final KeyCodec keys;
  private final AtomicLong uncompared = new AtomicLong();
  private final AtomicBoolean warnedOfPut = new AtomicBoolean();

  /** The classes of keys that have been logged. */
  private final Set<Class<?>> logged = ConcurrentHashMap.newKeySet();

  OutgoingEvictions(SharedCache cache, KeyCodec keys) {
    this.cache = cache;
    this.keys = keys;
  }

  /** Returns the eviction to send for a key. It clears the cache if the key cannot be encoded. */
  Eviction evictionOf(Object key) {
    var text = keys.write(key);
    if (text == null) {
      cache.countKeyClear();
      if (logged.add(key.getClass())) {
        log.warn(
            "A key of type {} cannot be sent, so its eviction clears the whole cache '{}' on the"
                + " other members. Build keys from strings, numbers, dates, enums, lists and"
                + " records, with at most {} characters",
            key.getClass().getName(),
            cache.name(),
            KeyCodec.LONGEST_TEXT);
      }
    }
    return new Eviction(cache.name(), text);
  }

  /**
   * Returns the eviction to send for a put, or null if its key cannot be sent and is not worth a
   * clear. The value is held weakly, because a transaction may put more than fits in the heap.
   */
  @Nullable Eviction putOf(Object key, @Nullable Object value, boolean mayClear) {
    var text = keys.write(key);
    if (text != null) {
      var held = new WeakReference<>(value == null ? NullValue.INSTANCE : value);
      return new Eviction(cache.name(), text, false, () -> digestOf(held.get()));
    } else if (mayClear) {
      return evictionOf(key);
    }
    if (!warnedOfPut.getAndSet(true)) {
      log.warn(
          "A key of type {} cannot be sent, so the other members keep their entry when cache.put"
              + " replaces it in cache '{}'. Call evict for a change, or build keys from strings,"
              + " numbers, dates, enums, lists and records",
          key.getClass().getName(),
          cache.name());
    }
    return null;
  }

  /** Returns the value that a local cache holds for a key, or else one that equals none. */
  @Nullable Object valueOf(Object key) {
    var held =
        cache.stores().stream()
            .map(it -> Stores.peek(it, key))
            .filter(Objects::nonNull)
            .findFirst();
    return held.isPresent() ? held.get().get() : Digest.UNREADABLE;
  }

  @SuppressWarnings("ReferenceEquality")
  private long digestOf(@Nullable Object stored) {
    if (stored == null || stored == Digest.UNREADABLE) {
      return Eviction.NO_DIGEST;
    }
    long digest = Digest.of(stored instanceof NullValue ? null : stored);
    if (digest == Eviction.NO_DIGEST && uncompared.getAndIncrement() == 0) {
      log.info(
          "A value of type {} is too large to compare, or has a part that cannot be read. Its put"
              + " into cache '{}' therefore evicts even an equal value on the other members",
          stored.getClass().getName(),
          cache.name());
    }
    return digest;
  }

  long uncomparedPuts() {
    return uncompared.get();
  }
}
