package io.memberlist.spring.internal.cache.hibernate;

import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.spring.internal.cache.keys.KeyCodec;
import io.memberlist.spring.internal.cache.keys.PlainKeys;
import io.memberlist.spring.internal.cache.proxies.Proxies;
import io.memberlist.spring.internal.cache.proxies.Proxies.Call;
import io.memberlist.spring.internal.cache.shared.Region;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import org.hibernate.StatelessSession;
import org.hibernate.cache.spi.DomainDataRegion;
import org.hibernate.cache.spi.access.CachedDomainDataAccess;
import org.hibernate.cache.spi.access.CollectionDataAccess;
import org.hibernate.cache.spi.access.EntityDataAccess;
import org.hibernate.cache.spi.access.NaturalIdDataAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.metamodel.model.domain.NavigableRole;
import org.jspecify.annotations.Nullable;

/**
 * A region of Hibernate's second-level cache with entities, collections or natural ids.
 * Thread-safe.
 *
 * <p>Whatever the concurrency strategy, Hibernate ends each update or deletion with {@code
 * afterUpdate}, {@code unlockItem} or {@code unlockRegion} once its transaction is complete, so
 * those calls send the evictions. A {@code StatelessSession} may make them before the transaction
 * of its connection ends, or never, so its {@code remove} and {@code removeAll} send too.
 */
final class DataRegion implements Region {

  private static final int STRIPES = 512;

  private final DomainDataRegion target;
  private final SessionFactoryImplementor factory;
  private final SharedRegionFactory owner;

  /** Hibernate's access strategy for each entity and collection, by role (its full name). */
  private final Map<String, CachedDomainDataAccess> accesses = new ConcurrentHashMap<>();

  /**
   * For each bucket of key hashes, the Hibernate timestamp of the last eviction received for a key
   * in that bucket.
   */
  private final AtomicLongArray evictedAt = new AtomicLongArray(STRIPES);

  private final AtomicLong clearedAt = new AtomicLong();

  DataRegion(
      DomainDataRegion target, SessionFactoryImplementor factory, SharedRegionFactory owner) {
    this.target = target;
    this.factory = factory;
    this.owner = owner;
  }

  /** Returns the proxy that Hibernate uses in place of the region. */
  DomainDataRegion proxy() {
    return Proxies.ofInterfaces(DomainDataRegion.class, target, this::onRegion);
  }

  private @Nullable Object onRegion(Call call) throws Throwable {
    if (call.name().equals("destroy")) {
      owner.destroyed(target.getName(), this);
    }
    var result = call.proceed();
    if (call.name().equals("clear")) {
      owner.sendAfterCompletion(target.getName(), null);
    } else if (result instanceof CachedDomainDataAccess access
        && call.arguments()[0] instanceof NavigableRole navigable) {
      var role = navigable.getFullPath();
      if (!(access instanceof NaturalIdDataAccess)) {
        accesses.put(role, access);
      }
      return Proxies.ofInterfaces(
          CachedDomainDataAccess.class, access, inner -> onAccess(inner, access, role));
    }
    return result;
  }

  private @Nullable Object onAccess(Call call, CachedDomainDataAccess access, String role)
      throws Throwable {
    var arguments = call.arguments();
    if (call.name().equals("putFromLoad")) {
      return putFromLoad(call, access);
    }
    if (call.name().equals("get") && owner.missesEvictions(target.getName())) {
      return null;
    }
    try {
      return call.proceed();
    } finally {
      var name = target.getName();
      switch (call.name()) {
        case "afterUpdate", "unlockItem" ->
            owner.send(name, textOrClear(arguments[1], access, role, tenantOf(arguments[0])));
        case "remove" -> {
          if (arguments[0] instanceof StatelessSession session) {
            owner.sendAfterCompletion(
                name, textOrClear(arguments[1], access, role, tenantOf(session)));
          }
        }
        case "removeAll" -> {
          if (arguments[0] instanceof StatelessSession) {
            owner.sendAfterCompletion(name, null);
          }
        }
        case "unlockRegion" -> owner.send(name, null);
        case "evict" ->
            owner.sendAfterCompletion(name, textOrClear(arguments[0], access, role, null));
        case "evictAll" -> owner.sendAfterCompletion(name, null);
        default -> {}
      }
    }
  }

  /**
   * Caches a loaded value, unless an eviction that may cover its key has arrived since the loading
   * transaction began.
   */
  private @Nullable Object putFromLoad(Call call, CachedDomainDataAccess access) throws Throwable {
    var session = (SharedSessionContractImplementor) Objects.requireNonNull(call.arguments()[0]);
    var key = Objects.requireNonNull(call.arguments()[1]);
    long begunAt = session.getCacheTransactionSynchronization().getCachingTimestamp();
    if (isOutdated(key, begunAt)) {
      return false;
    }
    var stored = call.proceed();
    if (isOutdated(key, begunAt)) {
      access.evict(key);
      return false;
    }
    return stored;
  }

  private boolean isOutdated(Object key, long begunAt) {
    return begunAt <= Math.max(clearedAt.get(), evictedAt.get(stripeOf(key)));
  }

  private static int stripeOf(Object key) {
    return Math.floorMod(key.hashCode(), STRIPES);
  }

  private static @Nullable String tenantOf(@Nullable Object session) {
    return session instanceof SharedSessionContractImplementor own
        ? own.getTenantIdentifier()
        : null;
  }

  /**
   * Encodes a key, or returns null if other members must clear the region instead. Tries without
   * the tenant first, because not every key contains one.
   */
  private @Nullable KeyText textOrClear(
      @Nullable Object key, CachedDomainDataAccess access, String role, @Nullable String tenant) {
    var text = textOf(key, access, role, null);
    if (text == null && tenant != null) {
      text = textOf(key, access, role, tenant);
    }
    if (text == null) {
      owner.countKeyClear(target.getName());
    }
    return text;
  }

  /** Encodes a key, or returns null if a receiver could not rebuild an equal key. */
  private @Nullable KeyText textOf(
      @Nullable Object key, CachedDomainDataAccess access, String role, @Nullable String tenant) {
    if (key == null || access instanceof NaturalIdDataAccess) {
      return null;
    }
    try {
      var id =
          PlainKeys.write(
              access instanceof EntityDataAccess entities
                  ? entities.getCacheKeyId(key)
                  : ((CollectionDataAccess) access).getCacheKeyId(key));
      if (id == null || !key.equals(keyOf(access, role, id, tenant))) {
        return null;
      }
      var named = new KeyText("text", role);
      var text =
          tenant == null
              ? KeyText.of(ENTRY, List.of(named, id))
              : KeyText.of(TENANT_ENTRY, List.of(named, id, new KeyText("text", tenant)));
      return text.text().length() <= KeyCodec.LONGEST_TEXT ? text : null;
    } catch (RuntimeException _) {
      return null; // The key cannot be rebuilt, as with a custom identifier type.
    }
  }

  private Object keyOf(
      CachedDomainDataAccess access, String role, KeyText id, @Nullable String tenant) {
    var model = factory.getMappingMetamodel();
    var value = PlainKeys.read(id);
    return access instanceof EntityDataAccess entities
        ? entities.generateCacheKey(value, model.getEntityDescriptor(role), factory, tenant)
        : ((CollectionDataAccess) access)
            .generateCacheKey(value, model.getCollectionDescriptor(role), factory, tenant);
  }

  @Override
  public void evict(KeyText text) {
    var parts = text.parts();
    var role = parts.get(0).text();
    var access = accesses.get(role);
    if (access == null) {
      throw new IllegalArgumentException("the region has no entity or collection of that name");
    }
    var tenant = text.kind().equals(TENANT_ENTRY) ? parts.get(2).text() : null;
    var key = keyOf(access, role, parts.get(1), tenant);
    evictedAt.accumulateAndGet(stripeOf(key), owner.nextTimestamp(), Math::max);
    access.evict(key);
  }

  @Override
  public void clear() {
    clearedAt.accumulateAndGet(owner.nextTimestamp(), Math::max);
    target.clear();
  }
}
