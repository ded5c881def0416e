package io.memberlist.spring.internal.cache.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.cluster.internal.eviction.Reloading;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;

/** The ways to learn of copies that the programs of {@code CacheProgramsTest} do not take. */
class ReloadDetectorTest {

  private final List<String> evicted = new ArrayList<>();
  private final List<Reloading> told = new ArrayList<>();
  private final SharedCaches caches =
      new SharedCaches(
          Set.of(),
          Set.of(),
          (eviction, _) -> evicted.add(eviction.cache()),
          new SharedCaches.Host() {
            @Override
            public void tell(Reloading cache) {
              told.add(cache);
            }
          });
  private final ReloadDetector detector = caches.reloadDetector();
  private final CaffeineCacheManager stores = new CaffeineCacheManager();
  private final CacheManager manager = (CacheManager) caches.intercept(stores, "cacheManager");

  private static final class Entities implements Region {
    boolean hasEntries = true;

    @Override
    public void evict(KeyText key) {}

    @Override
    public void clear() {
      hasEntries = false;
    }
  }

  @Test
  void aCacheThatABeanHasUsedBeforeTheAnnotationsAreReadHoldsCopiesToo() {
    manager.getCache("prices").put("tea", "old");
    manager.getCache("countries").put("NZ", "New Zealand");

    detector.annotated(Set.of("prices"));
    detector.dropEarlyEntries();

    assertThat(stores.getCache("prices").get("tea")).isNull();
    assertThat(stores.getCache("countries").get("NZ")).isNotNull();
  }

  @Test
  void soDoesALoadingStoreThatNoProxyHasSeen() {
    stores.setCacheLoader(_ -> "new");
    stores.getCache("prices").put("tea", "old");

    detector.dropEarlyEntries();

    assertThat(stores.getCache("prices").get("tea", String.class)).isEqualTo("new");
  }

  @Test
  void entitiesAreDroppedWhenTheNodeStartsAndWhenItLeaves() {
    var entities = new Entities();
    caches.addRegion("Product", entities);

    detector.dropEarlyEntries();
    assertThat(entities.hasEntries).isFalse();

    entities.hasEntries = true;
    detector.setLeft(true);
    assertThat(entities.hasEntries).isFalse();
  }

  @Test
  void soAreCopiesButNoTableWhenItLeaves() {
    manager.getCache("prices").get("tea", () -> "old");
    manager.getCache("countries").put("NZ", "New Zealand");

    detector.setLeft(true);

    assertThat(stores.getCache("prices").get("tea")).isNull();
    assertThat(stores.getCache("countries").get("NZ")).isNotNull();
  }

  @Test
  void theOthersAreToldOnceThatACacheReloads() {
    var users = manager.getCache("users");
    for (var name : List.of("ann", "bob")) {
      users.get(name);
      users.put(name, "customer");
    }

    assertThat(told).containsExactly(new Reloading("users", false));
  }

  @Test
  void aPutThatCameBeforeTheirNoticeIsSentUnlessItOnlyAddedWhatWasMissing() {
    manager.getCache("added").putIfAbsent("tea", "new");
    manager.getCache("changed").put("tea", "new");

    List.of("added", "changed").forEach(name -> detector.heard(new Reloading(name, true)));

    assertThat(evicted).containsExactly("changed");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void beyondTenThousandCachesOfOthersTheOldestAreForgottenWithOneWarning(CapturedOutput output) {
    IntStream.range(0, 10_000).forEach(this::hearOfTenant);
    assertThat(output).doesNotContain("caches reload on other members");

    IntStream.range(10_000, 10_002).forEach(this::hearOfTenant);
    IntStream.of(0, 1, 2, 10_001).forEach(id -> manager.getCache("tenant-" + id).put("tea", "new"));

    assertThat(evicted).containsExactly("tenant-2", "tenant-10001");
    assertThat(output).containsOnlyOnce("More than 10000 caches reload on other members");
  }

  private void hearOfTenant(int id) {
    detector.heard(new Reloading("tenant-" + id, true));
  }
}
