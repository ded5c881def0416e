package io.memberlist.sample;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;

/**
 * Prices behind a local cache, written as for a single instance. All that keeps the other instances
 * fresh is {@code memberlist.cache-eviction}, which {@link DemoDefaults} sets.
 */
public class PriceList {

  public static final String CACHE = "prices";

  private final Map<String, Integer> database;
  private final AtomicInteger reads = new AtomicInteger();

  /** Takes a map of cents by product, which stands in for the database of all instances. */
  public PriceList(Map<String, Integer> database) {
    this.database = database;
  }

  @Cacheable(cacheNames = CACHE, sync = true)
  public int cents(String product) {
    reads.incrementAndGet();
    return database.getOrDefault(product, 0);
  }

  @CacheEvict(CACHE)
  public void raise(String product) {
    database.merge(product, 10, Integer::sum);
  }

  /** Returns how often the cache did not have the price. */
  public int databaseReads() {
    return reads.get();
  }
}
