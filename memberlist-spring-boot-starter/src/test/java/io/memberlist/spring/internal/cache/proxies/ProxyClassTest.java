package io.memberlist.spring.internal.cache.proxies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.cache.proxies.Proxies.Call;
import io.memberlist.spring.internal.cache.shared.SharedCaches;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.test.util.ReflectionTestUtils;

/** A proxy has its target's class wherever that can be extended, and rarely its private fields. */
class ProxyClassTest {

  static class Tenants extends CaffeineCacheManager {
    private final List<String> names = List.of("acme");

    String first() {
      return nameAt(0);
    }

    private String nameAt(int index) {
      return names.get(index);
    }
  }

  static class Visible extends CaffeineCacheManager {
    final List<String> names = List.of("acme");
  }

  static class Peeking extends SimpleCacheManager {
    final boolean has(String name) {
      return lookupCache(name) != null;
    }
  }

  static class Reported extends SimpleCacheManager {
    record Report(Reported manager) {
      boolean has(String name) {
        return manager.lookupCache(name) != null;
      }
    }
  }

  static class Counting extends ConcurrentMapCache {
    private int puts;

    Counting() {
      super("prices");
    }

    @Override
    public void put(Object key, Object value) {
      puts++;
      super.put(key, value);
    }

    final int puts() {
      return puts;
    }
  }

  static class Declaring extends ConcurrentMapCacheManager {
    private final Counting prices = new Counting();

    @Override
    public Counting getCache(String name) {
      return prices;
    }
  }

  private final List<Eviction> sent = new ArrayList<>();
  private final SharedCaches caches =
      new SharedCaches(Set.of("prices"), Set.of(), (change, _) -> sent.add(change));

  @SuppressWarnings("unchecked")
  private <T> T bean(T target) {
    return (T) caches.intercept(target, "bean");
  }

  private static Object proxy(Object target) {
    return Proxies.of(Object.class, target, Call::proceed);
  }

  @SuppressWarnings("unchecked")
  static Stream<Cache> springsCaches() {
    var byValue = new ConcurrentMapCacheManager();
    byValue.setBeanClassLoader(ProxyClassTest.class.getClassLoader());
    byValue.setStoreByValue(true);
    return Stream.of(
        new ConcurrentMapCache("maps", false),
        byValue.getCache("by value"),
        new CaffeineCache("caffeine", Caffeine.newBuilder().build()),
        new CaffeineCache("async", Caffeine.newBuilder().buildAsync(), false),
        new JCacheCache(mock(javax.cache.Cache.class)),
        new TransactionAwareCacheDecorator(new ConcurrentMapCache("decorated")));
  }

  static Stream<Object> springsManagers() {
    return Stream.of(
        new ConcurrentMapCacheManager(),
        new CaffeineCacheManager(),
        new CaffeineCacheManager() {},
        new JCacheCacheManager(),
        new SimpleCacheManager(),
        new CompositeCacheManager(),
        new NoOpCacheManager(),
        new TransactionAwareCacheManagerProxy());
  }

  @ParameterizedTest
  @MethodSource({"springsCaches", "springsManagers"})
  void springsClassesAreExtendedWithoutACopy(Object target) {
    var proxy = proxy(target);

    assertThat(proxy).isInstanceOf(target.getClass());
    assertThat(ProxyClass.of(target.getClass(), proxy.getClass(), field -> false)).isNotNull();
  }

  @ParameterizedTest
  @MethodSource("springsCaches")
  void theGettersOfSpringsCachesAnswerAsOnTheTarget(Cache target) {
    var proxy = proxy(target);

    assertThat(target.getClass().getMethods())
        .filteredOn(method -> method.getDeclaringClass() != Object.class)
        .filteredOn(method ->
            Modifier.isFinal(method.getModifiers()) || method.getName().equals("getTargetCache"))
        .isNotEmpty()
        .allSatisfy(getter ->
            assertThat(answer(proxy, getter.getName()))
                .isEqualTo(answer(target, getter.getName())));
  }

  private static Object answer(Object cache, String getter) {
    try {
      return ReflectionTestUtils.invokeMethod(cache, getter);
    } catch (IllegalStateException e) {
      return e.getMessage();
    }
  }

  @Test
  void anOrdinaryManagerOfTheApplicationIsExtendedWithoutACopy() {
    var proxy = bean(new Tenants());

    assertThat(proxy.first()).isEqualTo("acme");
    assertThat(ReflectionTestUtils.getField(proxy, "names")).isNull();
  }

  @Test
  void aBeanThatUsesTheFieldsOfItsProxyGetsTheirCopy() {
    var peeking = new Peeking();
    peeking.setCaches(List.of(new ConcurrentMapCache("prices")));
    peeking.initializeCaches();

    assertThat(bean(peeking).has("prices")).isTrue();
    assertThat(bean(new Visible()).names).containsExactly("acme");
    assertThat(new Reported.Report(bean(new Reported())).has("any")).isFalse();
  }

  @Test
  void aCacheCanBeCastToTheApplicationsClass() {
    var own = new Counting();
    var manager = new SimpleCacheManager();
    manager.setCaches(List.of(own));
    manager.initializeCaches();

    var proxy = bean(manager).getCache("prices");
    proxy.put("tea", null);
    proxy.evict("rum");

    assertThat(proxy).isInstanceOf(Counting.class);
    assertThat(((ConcurrentMapCache) proxy).isAllowNullValues()).isTrue();
    assertThat(proxy.getNativeCache()).isSameAs(own.getNativeCache());
    assertThat(own.puts()).isOne();
    assertThat(sent).hasSize(1);
  }

  @Test
  void aCacheThatIsDeclaredByItsClassStaysShared() {
    bean(new Counting()).evict("tea");
    bean(new Declaring()).getCache("prices").evict("tea");
    ((CacheManager) bean(new Declaring())).getCache("prices").evict("tea");

    assertThat(sent).hasSize(3);
  }
}
