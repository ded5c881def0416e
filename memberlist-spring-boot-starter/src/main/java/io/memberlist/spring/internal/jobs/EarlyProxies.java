package io.memberlist.spring.internal.jobs;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;

/**
 * The proxies of guarded beans that were injected before they were finished, in a circular
 * reference. Spring demands that post-processing then returns the bean itself, and puts the proxy
 * in its place afterwards. But the processor of {@code @Scheduled} must get the proxy, or the job
 * runs unguarded. So the proxy passes through the processors, and this one, the last, undoes that.
 */
public final class EarlyProxies implements BeanPostProcessor {

  private record Swap(Object bean, Object proxy) {}

  private final Map<String, Object> injected = new ConcurrentHashMap<>();
  private final Map<String, Swap> swapped = new ConcurrentHashMap<>();

  /** Notes a proxy that is about to be injected. */
  public void add(String name, Object proxy, ConfigurableBeanFactory beans) {
    injected.put(name, proxy);
    beans.addBeanPostProcessor(this); // That moves it to the end if it is already there.
  }

  /** Returns the proxy that stands for a finished bean, or null if none was injected. */
  public @Nullable Object swap(Object bean, String name) {
    var proxy = injected.remove(name);
    // One that is left from a failed attempt to create the bean has another target.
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
