package io.memberlist.spring.internal.jobs;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;

/**
 * Keeps scheduled methods guarded when a bean's proxy was injected early, in a circular reference.
 * Spring then requires post-processing to return the raw bean, but the {@code @Scheduled} processor
 * must see the proxy. So the proxy is passed through the processors, and this one, which runs last,
 * swaps the bean back.
 */
final class EarlyProxies implements BeanPostProcessor {

  private record Swap(Object bean, Object proxy) {}

  private final Map<String, Object> injected = new ConcurrentHashMap<>();
  private final Map<String, Swap> swapped = new ConcurrentHashMap<>();

  /** Records a proxy that is about to be injected early. */
  void add(String name, Object proxy, ConfigurableBeanFactory beans) {
    injected.put(name, proxy);
    beans.addBeanPostProcessor(this); // Adding it again moves it to the end.
  }

  /** Returns the proxy that was injected early for this bean, or null if there is none. */
  @Nullable Object swap(Object bean, String name) {
    var proxy = injected.remove(name);
    // A proxy left over from a failed attempt to create the bean has a different target.
    if (proxy == null || ScheduledJobs.targetOf(proxy) != ScheduledJobs.targetOf(bean)) {
      return null;
    }
    swapped.put(name, new Swap(bean, proxy));
    return proxy;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    var swap = swapped.remove(name);
    return swap != null && swap.proxy == bean ? swap.bean : bean;
  }
}
