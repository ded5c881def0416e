package io.memberlist.spring.internal.discovery;

import static org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME;

import io.memberlist.spring.internal.beans.OwnListener;
import java.time.Duration;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.context.ApplicationListener;

/**
 * Empties Spring Cloud's cache of instances whenever they change. The starter's supplier has no
 * cache, but with any other, calls would go to a stopped instance for 35 s.
 */
record CachedInstances(BeanFactory beans, Heartbeats heartbeats)
    implements ApplicationListener<HeartbeatEvent>, OwnListener {

  /** A lookup that began before the change stores the old list, so it is emptied again later. */
  private static final Duration SLOW_LOOKUP = Duration.ofSeconds(1);

  /**
   * Begins with the first load balancer, because heartbeats need a thread that an application
   * without calls must not pay for. Further ones add an equal listener, which Spring ignores.
   */
  static void watch(Heartbeats heartbeats) {
    heartbeats.addListener(context -> new CachedInstances(context, heartbeats));
  }

  @Override
  public void onApplicationEvent(HeartbeatEvent event) {
    // Spring Cloud's manager is no candidate for injection.
    var manager = beans.getBeanProvider(LoadBalancerCacheManager.class).getIfUnique();
    var cache = manager == null ? null : manager.getCache(SERVICE_INSTANCE_CACHE_NAME);
    if (cache != null) {
      cache.clear();
      heartbeats.schedule(SLOW_LOOKUP, cache::clear);
    }
  }
}
