package io.memberlist.spring.internal.cache.shared;

import static io.memberlist.cluster.internal.eviction.Eviction.NO_DIGEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;

class SharedCachesTest {

  /** A manager of a remote store asks that store for names, and a closed one refuses. */
  @Test
  void aManagerThatFailsKeepsNoEvictionFromTheOthers() {
    var caches = new SharedCaches(Set.of("prices"), Set.of(), (_, _) -> {});
    var local = new ConcurrentMapCacheManager("prices");
    caches.add(
        new ConcurrentMapCacheManager() {
          @Override
          public Collection<String> getCacheNames() {
            throw new IllegalStateException("the store is down");
          }
        });
    caches.add(local);
    var prices = local.getCache("prices");
    prices.put("tea", 1);
    prices.put("rum", 2);

    new LiveCaches(caches).evict("prices", new KeyText("text", "tea"), NO_DIGEST);

    assertThat(prices.get("tea")).isNull();
    assertThat(prices.get("rum")).isNotNull();
    new LiveCaches(caches).clear("prices");
    assertThat(prices.get("rum")).isNull();
    assertThat(caches.existing()).containsExactly("prices");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aCacheThatIsCreatedWhileItsEvictionArrivesIsNotSaidToBeIgnored(CapturedOutput output) {
    var caches = new SharedCaches(Set.of(), Set.of(), (_, _) -> {});
    var manager =
        new ConcurrentMapCacheManager() {
          @Override
          public Collection<String> getCacheNames() {
            var before = Set.copyOf(super.getCacheNames());
            getCache("prices");
            return before;
          }
        };
    caches.add(manager);
    var live = new LiveCaches(caches);

    live.accepts("prices");

    assertThat(output).doesNotContain("ignores");
    assertThat(live.accepts("prices")).isTrue();
  }

  @Test
  void aReceivedEvictionAllocatesLittle() {
    var caches = new SharedCaches(Set.of(), Set.of(), (_, _) -> {});
    var manager = (CacheManager) caches.intercept(new ConcurrentMapCacheManager(), "bean");
    manager.getCache("prices").put("tea", 1);
    var live = new LiveCaches(caches);
    var key = new KeyText("text", "tea");
    live.evict("prices", key);
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    int evictions = 10_000;

    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < evictions; i++) {
      live.evict("prices", key);
    }

    assertThat((threads.getCurrentThreadAllocatedBytes() - before) / evictions).isLessThan(1_600);
  }

  @Test
  void aSecondResetIsSentAlthoughTheFirstHasRemovedTheCache() {
    var sent = new ArrayList<Eviction>();
    var caches = new SharedCaches(Set.of("prices"), Set.of(), (change, _) -> sent.add(change));
    var manager =
        (ConcurrentMapCacheManager) caches.intercept(new ConcurrentMapCacheManager(), "bean");
    var prices = manager.getCache("prices");

    manager.resetCaches();
    manager.resetCaches();

    assertThat(sent).hasSize(2).containsOnly(new Eviction(prices.getName(), null));
  }

  @Test
  void theManagerOfARequestIsNotKeptAfterIt() {
    var caches = new SharedCaches(Set.of("prices"), Set.of(), (_, _) -> {});
    var manager = new ConcurrentMapCacheManager("prices");
    var kept = new WeakReference<>(manager);
    ((CacheManager) caches.intercept(manager, "bean")).getCache("prices").put("tea", 1);
    manager = null;

    await()
        .until(() -> {
          System.gc();
          return kept.get() == null;
        });
    assertThat(caches.names()).containsExactly("prices");
  }

  @Test
  void keysThatCannotBeReadClearOnceAndAreCounted() {
    var caches = new SharedCaches(Set.of("prices"), Set.of(), (_, _) -> {});
    var clears = new AtomicInteger();
    var prices =
        (Cache)
            caches.intercept(
                new ConcurrentMapCache("prices") {
                  @Override
                  public void clear() {
                    clears.incrementAndGet();
                  }
                },
                "bean");
    var keys = Collections.nCopies(100, new KeyText("of a later version", "tea"));

    assertThat(keys).noneMatch(key -> new LiveCaches(caches).evict("prices", key, NO_DIGEST));
    new LiveCaches(caches).search("prices", keys);
    prices.evict(new Object());

    assertThat(clears).hasValue(1);
    assertThat(caches.count("prices", SharedCache::keyClears)).isEqualTo(2);
  }
}
