package io.memberlist.spring.internal.cache.hibernate;

import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.spring.internal.cache.shared.Region;
import java.util.concurrent.atomic.AtomicLong;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.cache.spi.TimestampsRegion;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.jspecify.annotations.Nullable;

/**
 * Wraps the region in which Hibernate records when each table last changed, to detect stale cached
 * queries. A change on another member is recorded with the local time, because clocks differ.
 * Thread-safe.
 */
final class TableChanges implements TimestampsRegion {

  private final TimestampsRegion target;
  private final SharedRegionFactory owner;

  /**
   * The time of the last clear, at which all tables count as changed. Merely emptying the region
   * would tell Hibernate that no table has changed.
   */
  private final AtomicLong allChangedAt = new AtomicLong();

  final Region received =
      new Region() {
        @Override
        @SuppressWarnings("NullAway") // JCache's regions ignore the session.
        public void evict(KeyText table) {
          target.putIntoCache(table.text(), owner.nextTimestamp(), null);
        }

        @Override
        public void clear() {
          allChangedAt.accumulateAndGet(owner.nextTimestamp(), Math::max);
        }
      };

  TableChanges(TimestampsRegion target, SharedRegionFactory owner) {
    this.target = target;
    this.owner = owner;
  }

  @Override
  public @Nullable Object getFromCache(Object table, SharedSessionContractImplementor session) {
    var noted = target.getFromCache(table, session);
    long all = owner.missesEvictions(getName()) ? Long.MAX_VALUE : allChangedAt.get();
    return all == 0 || (noted instanceof Long time && time > all) ? noted : (Object) all;
  }

  /**
   * Stores a table's timestamp, and sends an eviction unless the timestamp lies in the future.
   * Hibernate stores a future time during a transaction, and the current time afterwards.
   */
  @Override
  public void putIntoCache(Object table, Object time, SharedSessionContractImplementor session) {
    target.putIntoCache(table, time, session);
    if (!(time instanceof Long noted && noted > owner.nextTimestamp())) {
      owner.send(getName(), table instanceof String name ? new KeyText(Region.TABLE, name) : null);
    }
  }

  @Override
  public String getName() {
    return target.getName();
  }

  @Override
  public RegionFactory getRegionFactory() {
    return owner;
  }

  @Override
  public void clear() {
    received.clear();
    target.clear();
    owner.sendAfterCompletion(getName(), null);
  }

  @Override
  public void destroy() {
    owner.destroyed(getName(), received);
    target.destroy();
  }
}
