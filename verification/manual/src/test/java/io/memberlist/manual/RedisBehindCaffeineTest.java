package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;

/** Two instances with Caffeine in front of one real Redis, under the same cache name. */
@Tag("long")
@Tag("sockets")
class RedisBehindCaffeineTest {

  private static final Path SERVER = Path.of("/usr/bin/redis-server");

  private static Process redis;
  private static int port;

  static class TwoLevels {
    @Bean
    JedisConnectionFactory connections(Environment environment) {
      int port = environment.getRequiredProperty("redis.port", Integer.class);
      return new JedisConnectionFactory(new RedisStandaloneConfiguration("127.0.0.1", port));
    }

    @Bean
    CacheManager local() {
      return new CaffeineCacheManager();
    }

    @Bean
    CacheManager redis(RedisConnectionFactory connections) {
      return RedisCacheManager.create(connections);
    }
  }

  @BeforeAll
  static void startRedis(@TempDir Path folder) throws IOException {
    assumeTrue(Files.exists(SERVER) || "required".equals(System.getProperty("externals")));
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    var log = folder.resolve("redis.log");
    redis =
        new ProcessBuilder(
                SERVER.toString(), "--bind", "127.0.0.1", "--port", "" + port, "--save", "")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    await().until(() -> Files.readString(log).contains("Ready to accept"));
  }

  @AfterAll
  static void stopRedis() throws InterruptedException {
    if (redis != null) {
      redis.destroyForcibly().waitFor();
    }
  }

  private static Application start(String name, String list, String seeds) {
    return Application.start(
        "spring.main.sources=" + TwoLevels.class.getName(),
        "redis.port=" + port,
        "memberlist.name=" + name,
        "memberlist.join.seeds=" + seeds,
        "memberlist.cache-eviction.enabled=true",
        "memberlist.cache-eviction.caches=" + list);
  }

  private static Cache prices(Application instance, String manager) {
    return instance.context().getBean(manager, CacheManager.class).getCache("prices");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "prices"})
  void receiversNeitherEvictFromRedisNorClearIt(String list) {
    try (var a = start("a", list, "");
        var b = start("b", list, a.seed())) {
      await().until(() -> a.memberlist().numMembers() == 2);
      prices(b, "redis").put("tea", 2);
      prices(b, "local").put("tea", 1);
      prices(b, "local").put("rum", 1);
      prices(b, "local").put("gin", 1);

      prices(a, "local").evict("tea");
      prices(a, "redis").evict("rum");
      await().until(() -> prices(b, "local").get("rum") == null);

      assertThat(prices(b, "local").get("tea")).isNull();
      assertThat(prices(b, "redis").get("tea")).isNotNull();

      prices(a, "local").clear();
      await().until(() -> prices(b, "local").get("gin") == null);
      prices(b, "local").put("last", 1);
      prices(a, "local").evict("last");
      await().until(() -> prices(b, "local").get("last") == null);

      assertThat(prices(b, "redis").get("tea")).isNotNull();
    }
  }
}
