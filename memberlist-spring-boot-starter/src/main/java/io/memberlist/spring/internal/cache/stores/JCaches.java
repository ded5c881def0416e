package io.memberlist.spring.internal.cache.stores;

import java.util.List;
import java.util.stream.StreamSupport;
import javax.cache.CacheManager;
import javax.cache.Caching;
import org.jspecify.annotations.Nullable;

/**
 * Determines from its provider whether a JCache is local or a shared store. Loaded only if JCache
 * is present.
 */
public final class JCaches {

  private static final List<Class<?>> LOCAL =
      Stores.present(
          "org.ehcache.jsr107.EhcacheCachingProvider",
          "com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider");

  private static final List<Class<?>> SHARED =
      Stores.present("com.hazelcast.cache.ICache", "org.redisson.jcache.JCache");

  private JCaches() {}

  /**
   * Returns whether the JCache provider is local. The provider is that of {@code manager}, or else
   * the named one. If both are null, every provider on the class path must be local.
   */
  public static boolean isLocal(@Nullable Object manager, @Nullable Object providerName) {
    if (manager != null) {
      return manager instanceof CacheManager given
          && Stores.isAny(LOCAL, given.getCachingProvider());
    }
    if (providerName != null) {
      return LOCAL.stream()
          .anyMatch(type -> type.getName().equals(providerName.toString().strip()));
    }
    return StreamSupport.stream(Caching.getCachingProviders().spliterator(), false)
        .allMatch(provider -> Stores.isAny(LOCAL, provider));
  }

  /** Like {@link #isLocal}, for a provider whose caches all instances share. */
  public static boolean isSharedStore(@Nullable Object manager, @Nullable Object providerName) {
    if (manager != null) {
      return manager instanceof CacheManager given
          && Stores.isOfDataGrid(given.getCachingProvider().getClass());
    }
    if (providerName != null) {
      return Stores.present(providerName.toString().strip()).stream()
          .anyMatch(Stores::isOfDataGrid);
    }
    return StreamSupport.stream(Caching.getCachingProviders().spliterator(), false)
        .allMatch(provider -> Stores.isOfDataGrid(provider.getClass()));
  }

  static boolean isShared(@Nullable Object store) {
    return Stores.isAny(SHARED, store);
  }
}
