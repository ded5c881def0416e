package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.cluster.internal.eviction.Eviction;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

/** Switching eviction on leaves the application's own caches, resolvers and managers working. */
@ExtendWith(OutputCaptureExtension.class)
class CacheBeansTest extends EvictingContext {

  private static final Eviction TEA = Evictions.ofText("prices", "tea");

  static final class FinalCache extends ConcurrentMapCache {
    FinalCache() {
      super("prices");
    }

    @EventListener
    void on(String sku) {
      put(sku, "heard");
    }
  }

  @Configuration
  static class WithFinalCache {
    @Bean
    FinalCache prices() {
      return new FinalCache();
    }

    @Bean
    CacheManager manager() {
      var manager = new SimpleCacheManager();
      manager.setCaches(List.of(prices()));
      return manager;
    }
  }

  static class ListeningCache {
    @Bean
    Cache listening() {
      return new FinalCache();
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {WithFinalCache.class, ListeningCache.class, Counting.class})
  void aCacheBeanThatNoProxyCanReplaceStopsTheStartup(Class<?> beans) {
    assertThatThrownBy(() -> start(beans))
        .rootCause()
        .hasMessageContainingAll("evictions of the cache bean", "non-final", "exclude");
  }

  static class DeclaredAsCaches {
    private static final class Plain extends ConcurrentMapCache {
      Plain() {
        super("prices");
      }
    }

    @Bean
    Cache plain() {
      return new Plain();
    }

    @Bean
    Cache advised() {
      return (Cache) new ProxyFactory(new Plain()).getProxy();
    }
  }

  @Test
  void aFinalCacheThatIsDeclaredAsACacheHasAProxy() {
    start(DeclaredAsCaches.class, CaffeineCacheManager.class);

    context.getBean("plain", Cache.class).evict("tea");
    context.getBean("advised", Cache.class).evict("tea");

    assertThat(sent).containsExactly(TEA, TEA);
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

  @Qualifier("own")
  record FinalResolver(List<Cache> caches) implements CacheResolver {
    @Override
    public Collection<Cache> resolveCaches(CacheOperationInvocationContext<?> context) {
      return caches;
    }
  }

  @EnableCaching
  static class Prices {
    @CacheEvict(cacheNames = "prices", cacheResolver = "resolver", key = "@names.first(#p0)")
    public void changed(String sku) {}

    @CachePut(cacheNames = "prices", cacheResolver = "own")
    public int replace(String sku) {
      return 1;
    }
  }

  static class Names {
    public String first(String sku) {
      return sku.split(",", -1)[0];
    }
  }

  @Test
  void aFinalResolverStaysItselfAndItsAnnotationsAreSent() {
    var resolver = new FinalResolver(List.of(new ConcurrentMapCache("prices")));
    context.registerBean("resolver", FinalResolver.class, () -> resolver);
    context.registerBean("names", Names.class);
    start(Prices.class, CaffeineCacheManager.class);

    context.getBean(Prices.class).changed("tea,rum");
    context.getBean(Prices.class).replace("tea");

    assertThat(context.getBean(FinalResolver.class)).isSameAs(resolver);
    assertThat(sent).containsExactly(TEA, TEA);
  }

  static class Circular extends CaffeineCacheManager implements InitializingBean {
    @Autowired CircularUser user;
    private boolean ready;

    @Override
    public void afterPropertiesSet() {
      ready = true;
    }

    final boolean isReady() {
      return ready;
    }
  }

  static class CircularUser {
    @Autowired Circular manager;
  }

  record Asking(CacheManager manager) {}

  @Test
  void aManagerInACircularReferenceIsOneProxy() {
    context.registerBean("manager", Circular.class, it -> it.setLazyInit(true));
    context.registerBean("user", CircularUser.class, it -> it.setLazyInit(true));
    start(Asking.class);
    var manager = context.getBean(CircularUser.class).manager;

    manager.getCache("prices").evict("tea");

    assertThat(manager).isSameAs(context.getBean(CacheManager.class));
    assertThat(manager.isReady()).isTrue();
    assertThat(sent).containsExactly(TEA);
  }

  static class Listening extends CaffeineCacheManager {
    private String last;

    @EventListener
    @SuppressWarnings("UnusedMethod")
    private void on(String event) {
      last = event;
    }

    String last() {
      return last;
    }
  }

  static class Switchable extends CaffeineCacheManager {
    boolean on;

    final boolean isOn() {
      return on;
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Listening.class, Switchable.class})
  void aManagerWhoseMethodsCouldSeeOldFieldsIsReported(Class<?> type, CapturedOutput output) {
    context.registerBean("own", type);

    start(CaffeineCacheManager.class);

    assertThat(output.getOut())
        .containsOnlyOnce("use a copy of its fields")
        .contains("cache manager 'own'");
  }
}
