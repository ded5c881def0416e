package io.memberlist.spring.internal.cache.shared;

import static io.memberlist.cluster.internal.eviction.Eviction.NO_DIGEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.spring.internal.cache.keys.KeyCodec;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;

/** Evictions that arrive while {@code @Cacheable(sync = true)} loads a value. */
class RunningLoadsTest {

  private final SharedCaches caches = new SharedCaches(Set.of("prices"), Set.of(), (_, _) -> {});

  private Cache prices(CacheManager manager) {
    return ((CacheManager) caches.intercept(manager, "bean")).getCache("prices");
  }

  private static CacheManager asyncCaffeine() {
    var manager = new CaffeineCacheManager();
    manager.setAsyncCacheMode(true);
    return manager;
  }

  /** Applies a received change on a thread of its own, and fails if a load holds it up. */
  private static void receive(Runnable change) {
    CompletableFuture.runAsync(change, task -> new Thread(task).start())
        .orTimeout(30, TimeUnit.SECONDS)
        .join();
  }

  private void evictMany() {
    IntStream.range(0, 100)
        .forEach(
            key -> new LiveCaches(caches).evict("prices", new KeyText("int", "" + key), NO_DIGEST));
  }

  private void clear() {
    new LiveCaches(caches).clear("prices");
  }

  static Stream<CacheManager> localManagers() {
    return Stream.of(
        asyncCaffeine(),
        new ConcurrentMapCacheManager(),
        new CaffeineCacheManager(),
        new TransactionAwareCacheManagerProxy(new CaffeineCacheManager()));
  }

  record Sku(String code) {}

  @ParameterizedTest
  @MethodSource("localManagers")
  void aLoadMakesTheTypeOfItsKeyKnown(CacheManager manager) {
    var prices = prices(manager);
    var key = new Sku("tea");
    prices.get(key, () -> "old");

    assertThat(new LiveCaches(caches).evict("prices", new KeyCodec().write(key), NO_DIGEST))
        .isTrue();
    assertThat(prices.get(key)).isNull();
  }

  @ParameterizedTest
  @MethodSource("localManagers")
  void aSlowLoadDelaysNoEvictionAndItsOutdatedValueIsNotKept(CacheManager manager) {
    var prices = prices(manager);

    for (var change : List.<Runnable>of(this::evictMany, this::clear)) {
      prices.put(2, "old");
      prices.get(
          1,
          () -> {
            receive(change);
            assertThat(prices.get(2)).isNull();
            return "old";
          });
      assertThat(prices.get(1)).isNull();
    }
    prices.get(1, () -> new LiveCaches(caches).evict("prices", new KeyText("int", "2"), NO_DIGEST));
    assertThat(prices.get(1)).as("a load that no eviction concerns").isNotNull();
  }

  @Test
  void aClearReachesAMethodThatBlocksBeforeItReturnsItsFuture() {
    var prices = prices(asyncCaffeine());

    var loaded =
        prices.retrieve(
            1,
            () -> {
              receive(this::clear);
              return CompletableFuture.completedFuture("old");
            });

    assertThat(loaded.join()).isEqualTo("old");
    assertThat(prices.get(1)).isNull();
  }

  @Test
  void aClearReachesTheLoadOfACacheThatAlsoHasALoader() {
    var manager = new CaffeineCacheManager();
    manager.setCacheLoader(key -> "new");
    var prices = prices(manager);

    prices.get(
        1,
        () -> {
          receive(this::clear);
          return "old";
        });

    assertThat(prices.get(1, String.class)).isEqualTo("new");
  }

  static Stream<CacheManager> managersOfFutures() {
    return Stream.of(asyncCaffeine(), new ConcurrentMapCacheManager());
  }

  @ParameterizedTest
  @MethodSource("managersOfFutures")
  void aFutureThatIsOutdatedWhenItCompletesIsNotKept(CacheManager manager) {
    var prices = prices(manager);

    for (var change : List.<Runnable>of(this::evictMany, this::clear)) {
      var answer = new CompletableFuture<String>();
      var loaded = startLoad(prices, answer);
      prices.evict(1002);
      prices.get(
          1002,
          () -> {
            receive(change);
            return "of a second load";
          });
      answer.complete("old");

      assertThat(loaded.join()).isEqualTo("old");
      assertThat(prices.get(1)).isNull();
    }
    startLoad(prices, CompletableFuture.completedFuture("new")).join();
    assertThat(prices.get(1)).as("a load that no eviction concerns").isNotNull();
  }

  /** A map cache goes on loading when the request that asked for the value has timed out. */
  @Test
  void aLoadThatItsCallerHasCancelledIsStillFollowed() {
    var prices = prices(new ConcurrentMapCacheManager());
    var answer = new CompletableFuture<String>();

    startLoad(prices, answer).cancel(true);
    receive(this::evictMany);
    answer.complete("old");

    await().untilAsserted(() -> assertThat(prices.get(1, () -> "new")).isEqualTo("new"));
  }

  private static CompletableFuture<String> startLoad(
      Cache cache, CompletableFuture<String> answer) {
    var started = new CompletableFuture<Void>();
    var loaded =
        cache.retrieve(
            1,
            () -> {
              started.complete(null);
              return answer;
            });
    started.orTimeout(30, TimeUnit.SECONDS).join();
    return loaded;
  }
}
