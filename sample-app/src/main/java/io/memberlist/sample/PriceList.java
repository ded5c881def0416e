package io.memberlist.sample;

import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;

/**
 * Caches prices locally, with no cluster code. The property {@code
 * memberlist.cache-eviction.enabled}, which the demo sets, sends each eviction to the other
 * instances.
 */
public class PriceList {

  public static final String CACHE = "prices";

  private final Map<String, Integer> database;
  private final AtomicInteger reads = new AtomicInteger();

  /** Creates a price list. The map, from product to cents, stands in for a shared database. */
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

  /** Returns the number of cache misses. */
  public int databaseReads() {
    return reads.get();
  }
}
