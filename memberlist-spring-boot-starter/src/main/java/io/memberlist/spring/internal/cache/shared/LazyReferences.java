package io.memberlist.spring.internal.cache.shared;

import io.memberlist.spring.internal.cache.stores.Stores;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.proxy.HibernateProxy;
import org.jspecify.annotations.Nullable;

/** Reads Hibernate's proxies and collections without loading them. Works without Hibernate. */
final class LazyReferences {

  private static final List<Class<?>> PROXY = Stores.present("org.hibernate.proxy.HibernateProxy");
  private static final List<Class<?>> COLLECTION =
      Stores.present("org.hibernate.collection.spi.PersistentCollection");

  private LazyReferences() {}

  static boolean isOne(Class<?> type) {
    return Stream.of(PROXY, COLLECTION)
        .flatMap(List::stream)
        .anyMatch(it -> it.isAssignableFrom(type));
  }

  /** Returns the entity in place of a proxy that has been loaded, and anything else as it is. */
  static @Nullable Object unwrap(@Nullable Object value) {
    var lazy =
        Stores.isAny(PROXY, value) && value instanceof HibernateProxy proxy
            ? proxy.getHibernateLazyInitializer()
            : null;
    return lazy == null || lazy.isUninitialized() ? value : lazy.getImplementation();
  }

  /** Returns the id of a proxy or collection, or null for a collection that has been loaded. */
  static @Nullable List<?> idOf(Object reference) {
    if (reference instanceof HibernateProxy proxy) {
      var lazy = proxy.getHibernateLazyInitializer();
      return List.of(lazy.getEntityName(), lazy.getInternalIdentifier());
    }
    var all = (PersistentCollection<?>) reference;
    var added = all.hasQueuedOperations() ? Digest.UNREADABLE : null;
    return all.wasInitialized() ? null : Arrays.asList(all.getRole(), all.getKey(), added);
  }
}
