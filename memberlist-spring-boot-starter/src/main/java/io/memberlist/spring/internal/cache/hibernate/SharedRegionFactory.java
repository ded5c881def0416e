package io.memberlist.spring.internal.cache.hibernate;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.spring.internal.cache.proxies.Proxies;
import io.memberlist.spring.internal.cache.shared.Region;
import io.memberlist.spring.internal.cache.shared.SharedCache;
import io.memberlist.spring.internal.cache.shared.SharedCaches;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.cache.cfg.spi.DomainDataRegionBuildingContext;
import org.hibernate.cache.cfg.spi.DomainDataRegionConfig;
import org.hibernate.cache.spi.CacheTransactionSynchronization;
import org.hibernate.cache.spi.DomainDataRegion;
import org.hibernate.cache.spi.QueryResultsRegion;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.cache.spi.TimestampsRegion;
import org.hibernate.cache.spi.access.AccessType;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

/**
 * Wraps Hibernate's region factory to detect changes to the second-level cache. Event listeners
 * would miss bulk statements and the query cache.
 *
 * <p>The regions of one persistence unit refer to each other, so all are shared if one is, except
 * those that the application excludes.
 */
@SuppressWarnings("serial") // Hibernate's services are Serializable, but this is never serialised.
final class SharedRegionFactory implements RegionFactory {

  private final RegionFactory target;
  private final SharedCaches caches;
  private final Consumer<Eviction> atOnce;
  private final Map<String, Region> unshared = new LinkedHashMap<>();
  private volatile boolean shared;
  private volatile @Nullable String tableChanges;

  SharedRegionFactory(RegionFactory target, SharedCaches caches, Consumer<Eviction> atOnce) {
    this.target = target;
    this.caches = caches;
    this.atOnce = atOnce;
  }

  boolean isShared() {
    return shared;
  }

  private boolean shares(String region) {
    return shared && !caches.excluded().contains(region);
  }

  /** Returns whether a region may be stale, because the node has left and gets no evictions. */
  boolean missesEvictions(String region) {
    return caches.reloadDetector().hasLeft() && shares(region);
  }

  void countKeyClear(String region) {
    if (shares(region)) {
      caches.named(List.of(region)).forEach(SharedCache::countKeyClear);
    }
  }

  /**
   * Sends an eviction immediately if the region is shared. Call it after the transaction has
   * completed. A null key clears the region.
   */
  void send(String region, @Nullable KeyText key) {
    if (shares(region)) {
      atOnce.accept(new Eviction(region, key));
    }
  }

  void sendAfterCompletion(String region, @Nullable KeyText key) {
    if (shares(region)) {
      caches.sender().send(new Eviction(region, key));
    }
  }

  private synchronized void built(String name, Region region) {
    if (caches.excluded().contains(name)) {
      caches.addUnsharedRegion(name);
      return;
    }
    unshared.put(name, region);
    if (shared || caches.selects(name)) {
      unshared.forEach(caches::addRegion);
      shared = true;
      unshared.clear();
    } else {
      caches.addUnsharedRegion(name);
    }
  }

  void destroyed(String name, Region region) {
    caches.removeRegion(name, region);
  }

  @Override
  public DomainDataRegion buildDomainDataRegion(
      DomainDataRegionConfig config, DomainDataRegionBuildingContext context) {
    var original = target.buildDomainDataRegion(config, context);
    var region = new DataRegion(original, context.getSessionFactory(), this);
    built(original.getName(), region);
    return region.proxy();
  }

  @Override
  public TimestampsRegion buildTimestampsRegion(String name, SessionFactoryImplementor factory) {
    var region = new TableChanges(target.buildTimestampsRegion(name, factory), this);
    tableChanges = region.getName();
    built(region.getName(), region.received);
    return region;
  }

  /**
   * Builds a query region. Clearing it invalidates all cached queries on other members, not only
   * this region's, because those members may not have created this region yet.
   */
  @Override
  public QueryResultsRegion buildQueryResultsRegion(
      String name, SessionFactoryImplementor factory) {
    return Proxies.ofInterfaces(
        QueryResultsRegion.class,
        target.buildQueryResultsRegion(name, factory),
        call -> {
          var result = call.proceed();
          var tables = tableChanges;
          if (tables != null && call.name().equals("clear")) {
            sendAfterCompletion(tables, null);
          }
          return result;
        });
  }

  @Override
  public void start(SessionFactoryOptions options, Map<String, Object> settings) {
    target.start(options, settings);
  }

  @Override
  public void stop() {
    target.stop();
  }

  @Override
  public boolean isMinimalPutsEnabledByDefault() {
    return target.isMinimalPutsEnabledByDefault();
  }

  @Override
  public AccessType getDefaultAccessType() {
    return target.getDefaultAccessType();
  }

  @Override
  public String qualify(String name) {
    return target.qualify(name);
  }

  @Override
  public CacheTransactionSynchronization createTransactionContext(
      SharedSessionContractImplementor session) {
    return target.createTransactionContext(session);
  }

  @Override
  public long nextTimestamp() {
    return target.nextTimestamp();
  }

  @Override
  public long getTimeout() {
    return target.getTimeout();
  }
}
