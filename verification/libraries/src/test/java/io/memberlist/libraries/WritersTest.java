package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.integration.CacheLoader;
import javax.cache.integration.CacheWriter;
import org.ehcache.config.builders.CacheConfigurationBuilder;
import org.ehcache.config.builders.ResourcePoolsBuilder;
import org.ehcache.jsr107.Eh107Configuration;
import org.ehcache.jsr107.EhcacheCachingProvider;
import org.ehcache.spi.loaderwriter.CacheLoaderWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.cache.jcache.JCacheCacheManager;

/** In virtual time: dropping a copy never reaches the writer of a cache, which deletes its row. */
@Tag("boot")
class WritersTest {

  /** Static, because Ehcache creates a template's loader-writer by its class name. */
  private static final Map<Object, Object> ROWS = new ConcurrentHashMap<>();

  @TempDir static Path folder;

  public static class Table implements CacheLoader<Object, Object>, CacheWriter<Object, Object> {
    @Override
    public Object load(Object key) {
      return ROWS.get(key);
    }

    @Override
    public Map<Object, Object> loadAll(Iterable<?> keys) {
      var all = new HashMap<>();
      keys.forEach(key -> all.put(key, load(key)));
      return all;
    }

    @Override
    public void write(Cache.Entry<?, ?> entry) {
      ROWS.put(entry.getKey(), entry.getValue());
    }

    @Override
    public void writeAll(Collection<Cache.Entry<?, ?>> entries) {
      entries.forEach(this::write);
      entries.clear();
    }

    @Override
    public void delete(Object key) {
      ROWS.remove(key);
    }

    @Override
    public void deleteAll(Collection<?> keys) {
      keys.forEach(this::delete);
      keys.clear();
    }
  }

  public static class EhcacheTable implements CacheLoaderWriter<Object, Object> {
    @Override
    public Object load(Object key) {
      return ROWS.get(key);
    }

    @Override
    public void write(Object key, Object value) {
      ROWS.put(key, value);
    }

    @Override
    public void delete(Object key) {
      ROWS.remove(key);
    }
  }

  enum Setup {
    EHCACHE,
    CAFFEINE,
    EHCACHE_LOADER_WRITER,
    EHCACHE_TEMPLATE,
    ONLY_READING;

    JCacheCacheManager manager() {
      var reading = new MutableConfiguration<>().setReadThrough(true);
      reading.setCacheLoaderFactory(Table::new);
      var writing = new MutableConfiguration<>(reading).setWriteThrough(true);
      writing.setCacheWriterFactory(Table::new);
      var own =
          CacheConfigurationBuilder.newCacheConfigurationBuilder(
                  Object.class, Object.class, ResourcePoolsBuilder.heap(100))
              .withLoaderWriter(new EhcacheTable());
      var stores = stores();
      stores.createCache(
          "rows",
          switch (this) {
            case EHCACHE, CAFFEINE -> writing;
            case EHCACHE_TEMPLATE, ONLY_READING -> reading;
            case EHCACHE_LOADER_WRITER -> Eh107Configuration.fromEhcacheCacheConfiguration(own);
          });
      return new JCacheCacheManager(stores);
    }

    private CacheManager stores() {
      return switch (this) {
        case CAFFEINE -> new CaffeineCachingProvider().getCacheManager();
        case EHCACHE_TEMPLATE ->
            new EhcacheCachingProvider().getCacheManager(template(), getClass().getClassLoader());
        default -> new EhcacheCachingProvider().getCacheManager();
      };
    }
  }

  private static URI template() {
    return folder.resolve("ehcache.xml").toUri();
  }

  @BeforeEach
  void fill() throws Exception {
    ROWS.putAll(Map.of("tea", "old", "rum", "old"));
    Files.writeString(
        Path.of(template()),
        """
        <config xmlns="http://www.ehcache.org/v3" xmlns:jsr107="http://www.ehcache.org/v3/jsr107">
          <service><jsr107:defaults default-template="table"/></service>
          <cache-template name="table">
            <loader-writer><class>%s</class></loader-writer>
            <heap>100</heap>
          </cache-template>
        </config>
        """
            .formatted(EhcacheTable.class.getName()));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ONLY_READING")
  void noRowIsDeletedByAStartAPutACrashOrALeave(Setup setup) {
    try (var shop = new CachingShop(setup::manager, 1)) {
      var a = shop.start();
      var b = shop.start(early -> early.cache("rows").get("rum"));
      var c = shop.start();
      var all = List.of(a, b, c);
      all.forEach(each -> each.cache("rows").get("tea"));

      a.cache("rows").put("tea", "new");
      shop.settle();
      assertThat(all).allMatch(each -> "new".equals(each.cache("rows").get("tea", String.class)));
      c.node.kill();
      shop.cluster.awaitUntil(() -> b.cleared.size() == 2, Duration.ofMinutes(1));
      b.cache("rows").get("rum");
      b.memberlist().leave(Duration.ofSeconds(5));
      shop.settle();

      assertThat(ROWS).isEqualTo(Map.of("tea", "new", "rum", "old"));
    }
  }

  @ParameterizedTest
  @EnumSource
  @SuppressWarnings("unchecked")
  void otherKeysStayWhereTheStoreCanDropOneWithoutWriting(Setup setup) {
    try (var shop = new CachingShop(setup::manager, 1)) {
      var writer = shop.start().cache("rows");
      var reader = shop.start().cache("rows");
      var store = (Cache<Object, Object>) reader.getNativeCache();
      List.of("tea", "rum").forEach(reader::get);

      writer.put("gin", "new");
      shop.settle();
      assertThat(store.containsKey("rum")).as("after a change of a key that it lacks").isTrue();
      writer.put("tea", "new");
      shop.settle();

      assertThat(store.containsKey("tea")).isFalse();
      assertThat(store.containsKey("rum"))
          .isEqualTo(setup == Setup.CAFFEINE || setup == Setup.ONLY_READING);
    }
  }
}
