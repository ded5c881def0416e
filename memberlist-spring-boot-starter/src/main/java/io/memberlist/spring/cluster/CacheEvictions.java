package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.context.event.EventListener;
import org.springframework.core.InfrastructureProxy;

/**
 * Repeats cache evictions on all other members, by wrapping every {@link CacheManager} bean.
 * {@code @CachePut} evicts the key on the others; storing a value after a cache miss does not.
 * Within a transaction the eviction is sent after the commit, so that the others cannot reload the
 * old value. An eviction that cannot be sent still takes effect locally.
 *
 * @hidden
 */
@Internal
public final class CacheEvictions
    implements BeanPostProcessor, BeanFactoryAware, SmartInitializingSingleton {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /**
   * Cache methods to repeat elsewhere. A key that is absent here may be cached on another member.
   */
  private static final Set<String> REMOVALS =
      Set.of("evict", "evictIfPresent", "clear", "invalidate");

  private final Set<String> names;
  private final Supplier<ClusterEventPublisher> publisher;
  private final Supplier<Iterable<CacheManager>> managers;
  private @Nullable BeanFactory beans;

  /**
   * Creates the post-processor.
   *
   * @param names of the caches that members have in common
   * @param publisher publishes the evictions; looked up when it is needed
   * @param managers all cache managers; looked up when they are needed
   */
  public CacheEvictions(
      Set<String> names,
      Supplier<ClusterEventPublisher> publisher,
      Supplier<Iterable<CacheManager>> managers) {
    this.names = Set.copyOf(names);
    this.publisher = publisher;
    this.managers = managers;
  }

  @Override
  public void setBeanFactory(BeanFactory beans) {
    this.beans = beans;
  }

  /** Runs once all beans exist, before any annotated method has used a cache. */
  @Override
  public void afterSingletonsInstantiated() {
    if (beans == null) {
      return;
    }
    var known = new ArrayList<CacheManager>();
    managers.get().forEach(known::add);
    if (known.isEmpty()) {
      log.warn(
          "memberlist.cache-eviction.enabled is true, but there is no CacheManager: add"
              + " @EnableCaching and spring-boot-starter-cache");
      return;
    }
    if (beans.getBeanProvider(ClusterEventPublisher.class).getIfAvailable() == null) {
      log.warn(
          "memberlist.cache-eviction.enabled is true, but evictions cannot reach other members"
              + " without cluster events: set memberlist.cluster-events.enabled=true");
      return;
    }
    for (var name : names) {
      if (known.stream().allMatch(manager -> manager.getCache(name) == null)) {
        log.warn(
            "Unknown cache '{}' in memberlist.cache-eviction.caches; available caches: {}",
            name,
            known.stream().flatMap(manager -> manager.getCacheNames().stream()).toList());
      }
    }
    tellReplacements(beans.getBeanProvider(CacheAspectSupport.class).stream().toList());
  }

  private void tellReplacements(List<CacheAspectSupport> aspects) {
    if (aspects.isEmpty()) {
      log.info(
          "@CacheEvict has no effect without @EnableCaching; only evictions made through the Cache"
              + " API are sent to other members");
    }
    for (var aspect : aspects) {
      aspect.afterSingletonsInstantiated(); // finds its caches, unless it has done so before
      var resolver = aspect.getCacheResolver();
      if (resolver != null) {
        aspect.setCacheResolver(tellingReplacements(resolver));
      }
    }
  }

  private CacheResolver tellingReplacements(CacheResolver target) {
    return context -> {
      var caches = target.resolveCaches(context);
      return context.getOperation() instanceof CachePutOperation
          ? caches.stream().map(cache -> telling(cache, Set.of("put"))).toList()
          : caches;
    };
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String beanName) {
    return bean instanceof CacheManager manager && !(bean instanceof TellingManager)
        ? new TellingManager(manager)
        : bean;
  }

  /** Wraps a shared cache so that calls to these methods evict on the other members. */
  private Cache telling(Cache cache, Set<String> methods) {
    var name = cache.getName();
    if (!names.contains(name)) {
      return cache;
    }
    return (Cache)
        Proxy.newProxyInstance(
            Cache.class.getClassLoader(),
            new Class<?>[] {Cache.class, InfrastructureProxy.class},
            (proxy, method, arguments) -> {
              if (method.getDeclaringClass() == InfrastructureProxy.class) {
                return cache;
              }
              var result = AopUtils.invokeJoinpointUsingReflection(cache, method, arguments);
              if (methods.contains(method.getName())) {
                tell(
                    arguments == null
                        ? CacheEviction.ofAll(name)
                        : CacheEviction.of(name, arguments[0]));
              }
              return result;
            });
  }

  private void tell(CacheEviction eviction) {
    try {
      publisher.get().publish(eviction);
    } catch (IllegalStateException | BeansException e) {
      log.debug(
          "Could not send an eviction from cache '{}' to other members: {}",
          eviction.cache(),
          e.toString());
    }
  }

  /** Evicts from the unwrapped cache, so that the eviction is not broadcast again. */
  @EventListener
  void on(ReceivedClusterEvent<CacheEviction> received) {
    var eviction = received.getEvent();
    if (received.isLocal() || !names.contains(eviction.cache())) {
      return;
    }
    for (var manager : managers.get()) {
      var cache =
          manager instanceof TellingManager own ? own.target.getCache(eviction.cache()) : null;
      if (cache != null) {
        eviction.read().ifPresentOrElse(cache::evict, cache::clear);
      }
    }
  }

  private final class TellingManager implements CacheManager {

    private final CacheManager target;

    TellingManager(CacheManager target) {
      this.target = target;
    }

    @Override
    public @Nullable Cache getCache(String name) {
      var cache = target.getCache(name);
      return cache == null ? null : telling(cache, REMOVALS);
    }

    @Override
    public Collection<String> getCacheNames() {
      return target.getCacheNames();
    }

    @Override
    public void resetCaches() {
      target.resetCaches();
    }
  }
}
