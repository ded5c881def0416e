package io.memberlist.spring.internal.cache.stores;

import com.github.benmanes.caffeine.cache.LoadingCache;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.cache.configuration.CompleteConfiguration;
import org.ehcache.core.InternalCache;
import org.ehcache.impl.config.loaderwriter.DefaultCacheLoaderWriterConfiguration;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;

/**
 * The native store of a cache, whichever library it is from. No method runs its loader or its
 * writer. The defaults describe a store of an unknown kind.
 */
public interface Store {

  Store UNKNOWN = new Store() {};

  static Store of(Cache cache) {
    var store = Stores.nativeOf(cache);
    if (store == null) {
      return UNKNOWN;
    } else if (Stores.isAny(Stores.CAFFEINE, store)) {
      return OfMap.ofCaffeine(store);
    } else if (Stores.isAny(Stores.JCACHE, store)) {
      return OfJCache.of(store);
    } else if (store instanceof Map<?, ?> map) {
      // The clients of data grids are maps too.
      boolean local = cache instanceof ConcurrentMapCache || Stores.isOfJdk(map.getClass());
      return new OfMap(map, map::get, local, false);
    }
    return Stores.isAny(Stores.EHCACHE, store) ? OfEhcache.of(store) : UNKNOWN;
  }

  /** Returns whether this store's entries are known to be in this process. */
  default boolean isLocal() {
    return false;
  }

  /** Returns whether the store loads a missing entry by itself. */
  default boolean loads() {
    return false;
  }

  /** Returns whether a removal deletes the data behind the store too. */
  default boolean writes() {
    return false;
  }

  /** Returns whether the store is known to have the key. */
  default boolean contains(Object key) {
    return false;
  }

  /** Returns the keys, or null if they cannot be listed. */
  default @Nullable Stream<?> keys() {
    return null;
  }

  /**
   * Removes a key, or all if that is null, from a store that {@link #writes}.
   *
   * @return false if that has taken a clear, which is the only removal without a write in Ehcache
   */
  default boolean dropWithoutWriter(@Nullable Object key) {
    throw new IllegalStateException("the store has no writer");
  }

  private static boolean drop(Store store, @Nullable Object key, Runnable clear) {
    if (key != null && !store.contains(key)) {
      return true;
    }
    clear.run();
    return key == null;
  }

  /** A map, or Caffeine. {@code quietly} reads an entry without counting or refreshing it. */
  record OfMap(
      Map<?, ?> entries,
      Function<Object, @Nullable Object> quietly,
      @Override boolean isLocal,
      @Override boolean loads)
      implements Store {

    @SuppressWarnings("unchecked")
    static OfMap ofCaffeine(Object store) {
      var cache = (com.github.benmanes.caffeine.cache.Cache<Object, ?>) store;
      return new OfMap(
          cache.asMap(),
          key -> cache.policy().getIfPresentQuietly(key),
          true,
          cache instanceof LoadingCache);
    }

    @Override
    public boolean contains(Object key) {
      return entries.containsKey(key);
    }

    @Override
    public Stream<?> keys() {
      return entries.keySet().stream();
    }
  }

  /** A JCache of any provider. */
  record OfJCache(javax.cache.Cache<Object, Object> cache) implements Store {

    @SuppressWarnings("unchecked")
    static Store of(Object store) {
      return new OfJCache((javax.cache.Cache<Object, Object>) store);
    }

    @Override
    public boolean isLocal() {
      return JCaches.isLocal(cache.getCacheManager(), null);
    }

    @Override
    public boolean loads() {
      return isSet(CompleteConfiguration::isReadThrough);
    }

    @Override
    public boolean writes() {
      return isSet(CompleteConfiguration::isWriteThrough);
    }

    /** Ehcache's own loader-writer reads and writes, whatever JCache's settings say. */
    @SuppressWarnings("unchecked")
    private boolean isSet(Predicate<CompleteConfiguration<?, ?>> setting) {
      var ehcache = unwrap(Stores.EHCACHE);
      try {
        return (ehcache != null && OfEhcache.of(ehcache).declaresLoaderWriter())
            || (cache.getConfiguration(CompleteConfiguration.class)
                    instanceof CompleteConfiguration<?, ?> all
                && setting.test(all));
      } catch (IllegalArgumentException _) {
        return false; // Its provider has configured it without JCache.
      }
    }

    private @Nullable Object unwrap(List<Class<?>> library) {
      try {
        return library.isEmpty() ? null : cache.unwrap(library.getFirst());
      } catch (IllegalArgumentException _) {
        return null; // It is of another provider.
      }
    }

    @Override
    public boolean contains(Object key) {
      return cache.containsKey(key);
    }

    /** An iterator returns null for an entry that has just expired. */
    @Override
    public @Nullable Stream<?> keys() {
      return isLocal()
          ? StreamSupport.stream(cache.spliterator(), false)
              .filter(Objects::nonNull)
              .map(javax.cache.Cache.Entry::getKey)
          : null;
    }

    @Override
    public boolean dropWithoutWriter(@Nullable Object key) {
      var caffeine = unwrap(Stores.CAFFEINE);
      if (key != null && caffeine != null) {
        OfMap.ofCaffeine(caffeine).entries.remove(key);
        return true;
      }
      return drop(this, key, cache::clear);
    }
  }

  /** Ehcache 3 by its own API. */
  record OfEhcache(org.ehcache.Cache<Object, Object> cache) implements Store {

    @SuppressWarnings("unchecked")
    static OfEhcache of(Object store) {
      return new OfEhcache((org.ehcache.Cache<Object, Object>) store);
    }

    @Override
    public boolean isLocal() {
      return true;
    }

    @Override
    public boolean loads() {
      return writes();
    }

    /** The settings of a cache without a manager do not show its loader-writer. */
    @Override
    public boolean writes() {
      return cache instanceof InternalCache<?, ?> own
          ? own.getCacheLoaderWriter() != null
          : declaresLoaderWriter();
    }

    boolean declaresLoaderWriter() {
      return cache.getRuntimeConfiguration().getServiceConfigurations().stream()
          .anyMatch(DefaultCacheLoaderWriterConfiguration.class::isInstance);
    }

    @Override
    public boolean contains(Object key) {
      return cache.containsKey(key);
    }

    @Override
    public boolean dropWithoutWriter(@Nullable Object key) {
      return drop(this, key, cache::clear);
    }
  }
}
