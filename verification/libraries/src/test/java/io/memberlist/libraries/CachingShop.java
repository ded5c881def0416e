package io.memberlist.libraries;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.spring.cluster.CacheClearedEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.cache.CacheSharing;
import io.memberlist.test.VirtualCluster;
import io.memberlist.test.VirtualNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CacheResult;
import javax.cache.configuration.MutableConfiguration;
import org.ehcache.jsr107.EhcacheCachingProvider;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.jcache.JCacheCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** Instances with Spring's caching in virtual time, and a map as their database. */
final class CachingShop implements AutoCloseable {

  enum Kind {
    MAP,
    CAFFEINE,
    ASYNC_CAFFEINE,
    EHCACHE,
    TRANSACTION_AWARE;

    CacheManager manager() {
      return switch (this) {
        case MAP -> new ConcurrentMapCacheManager();
        case CAFFEINE -> new CaffeineCacheManager();
        case TRANSACTION_AWARE -> new TransactionAwareCacheManagerProxy(CAFFEINE.manager());
        case ASYNC_CAFFEINE -> {
          var manager = new CaffeineCacheManager();
          manager.setAsyncCacheMode(true);
          yield manager;
        }
        case EHCACHE -> {
          var stores = new EhcacheCachingProvider().getCacheManager();
          for (var name : List.of("prices", "users", "countries", "names", "filled")) {
            stores.createCache(name, new MutableConfiguration<>());
          }
          yield new JCacheCacheManager(stores);
        }
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableCaching
  @EnableScheduling
  static class Caching {}

  /** A scheduled method that is never due by itself. */
  static class Job {
    Runnable code = () -> {};

    @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.DAYS)
    void run() {
      code.run();
    }
  }

  static class Prices {
    @Cacheable(cacheNames = "prices", key = "#p0")
    public String plain(Object key, Supplier<String> load) {
      return load.get();
    }

    @Cacheable(cacheNames = "prices", key = "#p0")
    public <T> T byId(String key, Supplier<T> load) {
      return load.get();
    }

    @Cacheable(cacheNames = "names", key = "#p0")
    public <T> T byName(String key, Supplier<T> load) {
      return load.get();
    }

    @CachePut(cacheNames = "filled", key = "#p0")
    public <T> T fill(String key, Supplier<T> load) {
      return load.get();
    }

    @Cacheable(cacheNames = "prices", key = "#p0", cacheManager = "cacheManager")
    public String ofNamedManager(String key, Supplier<String> load) {
      return load.get();
    }

    @Cacheable(cacheNames = "prices", key = "#p0", sync = true)
    public String synced(String key, Supplier<String> load) {
      return load.get();
    }

    @CacheResult(cacheName = "prices")
    public String ofJCache(@CacheKey String key, Supplier<String> load) {
      return load.get();
    }

    @Cacheable(cacheNames = "prices", key = "#p0")
    public CompletableFuture<String> future(String key, CompletableFuture<String> load) {
      return load;
    }

    @Cacheable(cacheNames = "prices", key = "#p0")
    public Mono<String> mono(String key, CompletableFuture<String> load) {
      return Mono.fromFuture(load);
    }
  }

  final class Instance {
    final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    final List<String> cleared = new CopyOnWriteArrayList<>();
    final VirtualNode node =
        cluster.add(
            Config.lan()
                .withImprovements()
                .name("shop-" + all.size())
                .delegate(new Named())
                .build());

    private Instance() {
      context.getBeanFactory().registerSingleton("node", node.memberlist());
      context.registerBean(ClusterEventPublisher.class, () -> event -> "");
      context.registerBean(ApplicationAvailabilityBean.class);
      context.registerBean(ApplicationArguments.class, () -> new DefaultApplicationArguments());
      CacheSharing.enable(context);
      context.registerBean("cacheManager", CacheManager.class, managers);
      for (var name : List.of("first", "second")) {
        var source = new DriverManagerDataSource("jdbc:h2:mem:");
        context.registerBean(
            name, PlatformTransactionManager.class, () -> new DataSourceTransactionManager(source));
      }
      context.register(Caching.class, Prices.class, Job.class);
      context.addApplicationListener(event -> {
        if (event instanceof CacheClearedEvent clear) {
          cleared.add(clear.getCacheName() + " " + clear.getCause());
        }
      });
      context.refresh();
    }

    /** Runs code in a {@code @Scheduled} method, as Spring's scheduler does. */
    void scheduled(Runnable code) {
      context.getBean(Job.class).code = code;
      var tasks = context.getBean(ScheduledTaskHolder.class).getScheduledTasks();
      tasks.forEach(task -> task.getTask().getRunnable().run());
    }

    void onCacheCleared(Consumer<String> listener) {
      context.addApplicationListener(new ClearListener(listener));
    }

    private void endStartup() {
      AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
    }

    Memberlist memberlist() {
      return node.memberlist();
    }

    Cache cache(String name) {
      return context.getBean(CacheManager.class).getCache(name);
    }

    Prices prices() {
      return context.getBean(Prices.class);
    }

    TransactionTemplate transactions(String manager) {
      return new TransactionTemplate(context.getBean(manager, PlatformTransactionManager.class));
    }

    /** Reads through {@code @Cacheable}. */
    String price(String key) {
      return prices().plain(key, () -> load(key));
    }

    /** Reads through the {@code Cache} API. */
    String user(String key) {
      var role = cache("users").get(key, String.class);
      if (role == null) {
        role = load(key);
        cache("users").put(key, role);
      }
      return role;
    }
  }

  private record ClearListener(Consumer<String> ofCache)
      implements ApplicationListener<CacheClearedEvent> {

    @Override
    public void onApplicationEvent(CacheClearedEvent event) {
      ofCache.accept(event.getCacheName());
    }
  }

  final VirtualCluster cluster;
  final Map<String, String> database = new ConcurrentHashMap<>();
  final AtomicInteger loads = new AtomicInteger();
  private final List<Instance> all = new ArrayList<>();
  private final Supplier<CacheManager> managers;

  CachingShop(Supplier<CacheManager> managers, long seed) {
    this.managers = managers;
    cluster = VirtualCluster.of(seed).preset(() -> Config.lan().withImprovements()).nodes(0).off();
  }

  private static final class Named implements Delegate {
    @Override
    public byte[] nodeMeta(int limit) {
      return Tags.encode(Map.of("boot.app", "shop"));
    }
  }

  Instance start() {
    return start(_ -> {}, _ -> {});
  }

  /** Starts an instance that serves requests before its node starts. */
  Instance start(Consumer<Instance> requests) {
    return start(
        instance -> {
          instance.endStartup();
          requests.accept(instance);
        },
        _ -> {});
  }

  /** Starts an instance whose startup has code before and after the start of its node. */
  Instance start(Consumer<Instance> beforeItsNodeStarts, Consumer<Instance> runner) {
    var instance = new Instance();
    all.add(instance);
    beforeItsNodeStarts.accept(instance);
    instance.node.restart();
    settle();
    runner.accept(instance);
    instance.endStartup();
    return instance;
  }

  /** Returns a new object each time, as a database does. */
  String load(String key) {
    loads.incrementAndGet();
    return new String(database.getOrDefault(key, "old").toCharArray());
  }

  void settle() {
    cluster.advance(Duration.ofSeconds(1));
  }

  static void onAnotherThread(Runnable work) {
    CompletableFuture.runAsync(work, task -> new Thread(task).start()).join();
  }

  @Override
  public void close() {
    cluster.close();
    all.forEach(instance -> instance.context.close());
  }
}
