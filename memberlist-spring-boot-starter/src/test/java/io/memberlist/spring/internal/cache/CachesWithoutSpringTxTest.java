package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Loads the starter anew without spring-tx. A filtering class loader would not do, because the JVM
 * may need a class merely to verify code that never runs.
 */
@Tag("long")
class CachesWithoutSpringTxTest {

  @EnableCaching
  public static class Prices {
    @Cacheable(cacheNames = "prices", key = "#p0")
    public String read(String sku, String price) {
      return price;
    }

    @CachePut(cacheNames = "prices", key = "#p0")
    public String replace(String sku, String price) {
      return price;
    }

    @CacheEvict("prices")
    public void change(String sku) {}
  }

  public static class Shop implements Callable<List<String>> {
    @Override
    public List<String> call() {
      try (var context = new AnnotationConfigApplicationContext()) {
        context.registerBean(
            CacheEvictions.class,
            () ->
                new CacheEvictions(
                    Set.of(),
                    Set.of(),
                    Set.of(),
                    () -> List.of(event -> ""),
                    () -> context.getBeanProvider(CacheManager.class)));
        context.registerBean(Memberlist.class, () -> Memberlist.of(Config.local().build()));
        context.register(Prices.class, CaffeineCacheManager.class);
        context.refresh();
        var prices = context.getBean(Prices.class);
        var seen = new ArrayList<>(List.of(prices.read("tea", "loaded")));
        prices.replace("tea", "replaced");
        seen.add(prices.read("tea", "loaded"));
        context.getBean(CacheManager.class).getCache("prices").put("tea", "put");
        seen.add(prices.read("tea", "loaded"));
        prices.change("tea");
        seen.add(prices.read("tea", "reloaded"));
        return seen;
      }
    }
  }

  @Test
  void sharedCachesWork() throws Exception {
    var entries = new ArrayList<URL>();
    for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      var file = new File(entry);
      if (!file.getName().startsWith("spring-tx-")) {
        entries.add(file.toURI().toURL());
      }
    }
    var thread = Thread.currentThread();
    var before = thread.getContextClassLoader();
    try (var loader =
        new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(loader);
      assertThat(ClassUtils.isPresent("org.springframework.transaction.TransactionManager", loader))
          .isFalse();

      var shop =
          (Callable<?>) loader.loadClass(Shop.class.getName()).getConstructor().newInstance();

      assertThat(shop.call()).isEqualTo(List.of("loaded", "replaced", "put", "reloaded"));
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
