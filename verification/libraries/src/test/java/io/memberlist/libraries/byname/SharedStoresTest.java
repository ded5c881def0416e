package io.memberlist.libraries.byname;

import static io.memberlist.libraries.byname.Instances.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.when;

import com.hazelcast.cache.ICache;
import com.hazelcast.map.IMap;
import com.hazelcast.spring.cache.HazelcastCache;
import io.memberlist.Memberlist;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RMap;
import org.redisson.jcache.JCache;
import org.redisson.spring.cache.RedissonCache;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.couchbase.cache.CouchbaseCacheManager;
import org.springframework.data.couchbase.cache.CouchbaseCacheWriter;

/**
 * An instance that receives an eviction leaves the stores alone that all instances use, even under
 * a listed name. The caches are the libraries' own, and mocks replace what would call a server.
 */
@Tag("boot")
@Tag("sockets")
class SharedStoresTest {

  private static final String NAME = "prices";

  /** What is behind each of the receiver's caches. */
  private static final Map<String, Object> stores = new LinkedHashMap<>();

  @SuppressWarnings("unchecked")
  private static List<Cache> cachesOfLibraries() {
    IMap<Object, Object> hazelcast = store("Hazelcast", IMap.class);
    when(hazelcast.getName()).thenReturn(NAME);
    RMap<Object, Object> redisson = store("Redisson", RMap.class);
    when(redisson.getName()).thenReturn(NAME);
    ICache<Object, Object> hazelcastJCache = store("Hazelcast's JCache", ICache.class);
    when(hazelcastJCache.getName()).thenReturn(NAME);
    JCache<Object, Object> redissonJCache = store("Redisson's JCache", JCache.class);
    when(redissonJCache.getName()).thenReturn(NAME);
    var couchbase = store("Couchbase", CouchbaseCacheWriter.class);
    return List.of(
        CouchbaseCacheManager.builder(couchbase).build().getCache(NAME),
        new HazelcastCache(hazelcast),
        new ConcurrentMapCache(NAME, store("Hazelcast's map", IMap.class), true),
        new JCacheCache(hazelcastJCache),
        new RedissonCache(redisson, true),
        new JCacheCache(redissonJCache),
        new ConcurrentMapCache(NAME, store("unknown", ConcurrentMap.class), true));
  }

  private static <T> T store(String name, Class<T> type) {
    var store = mock(type);
    stores.put(name, store);
    return store;
  }

  @BeforeAll
  static void evictAndClearOnAnotherInstance() {
    try (var receiver = start("receiver", cachesOfLibraries());
        var sender = start("sender", List.of(), Instances.joining(receiver))) {
      await().until(() -> sender.getBean(Memberlist.class).numMembers() == 2);

      local(receiver).put("tea", 1);
      local(sender).evict("tea");
      await().until(() -> local(receiver).get("tea") == null);

      local(receiver).put("rum", 1);
      local(sender).clear();
      await().until(() -> local(receiver).get("rum") == null);

      // Once this has arrived, the earlier ones have reached every cache.
      local(receiver).put("last", 1);
      local(sender).evict("last");
      await().until(() -> local(receiver).get("last") == null);
    }
  }

  /** Starts an instance with a local cache, and a further manager for each of the given caches. */
  private static ConfigurableApplicationContext start(
      String name, List<Cache> caches, String... properties) {
    return Instances.named(name)
        .properties(
            "memberlist.cache-eviction.enabled=true", "memberlist.cache-eviction.caches=" + NAME)
        .properties(properties)
        .initializers((GenericApplicationContext context) -> {
          context.registerBean(
              "local", CacheManager.class, () -> new ConcurrentMapCacheManager(NAME));
          for (var cache : caches) {
            var manager = new SimpleCacheManager();
            manager.setCaches(List.of(cache));
            context.registerBean(
                "manager" + caches.indexOf(cache), CacheManager.class, () -> manager);
          }
        })
        .run();
  }

  private static Cache local(ApplicationContext instance) {
    return instance.getBean("local", CacheManager.class).getCache(NAME);
  }

  /** Returns the methods that were called on a store, except for its getters. */
  private static List<String> callsOf(String store) {
    return mockingDetails(stores.get(store)).getInvocations().stream()
        .map(call -> call.getMethod().getName())
        .filter(name -> !name.startsWith("get"))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Couchbase",
        "Hazelcast",
        "Hazelcast's map",
        "Hazelcast's JCache",
        "Redisson",
        "Redisson's JCache"
      })
  void theReceiverNeitherEvictsFromASharedStoreNorClearsIt(String store) {
    assertThat(callsOf(store)).as(store).isEmpty();
  }

  @Test
  void itDoesBothInAStoreThatItDoesNotKnow() {
    assertThat(callsOf("unknown")).contains("remove", "clear");
  }
}
