package io.memberlist.spring.internal.cache.proxies;

import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.context.event.EventListenerMethodProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Registers the scheduled and listener methods of a bean whose proxy lacks them. Spring's listeners
 * look up their bean by name, so they get this context, which resolves the name to the unproxied
 * bean. This context is never refreshed, and passes listeners, events and other bean lookups to the
 * application's context.
 */
public final class HiddenMethods extends GenericApplicationContext {

  private final ConfigurableApplicationContext application;

  private HiddenMethods(ConfigurableApplicationContext application) {
    this.application = application;
  }

  /** Spring itself registers the methods that the proxy has, so it must have all or none. */
  public static void register(
      String name, Object bean, Object proxy, ConfigurableApplicationContext application) {
    var declaring = ProxyLimits.typesWithMethodsForSpring(bean);
    if (declaring.stream().allMatch(each -> each.isInstance(proxy))) {
      return;
    }
    if (declaring.stream().anyMatch(each -> each.isInstance(proxy))
        || !application.getBeanFactory().getMergedBeanDefinition(name).isSingleton()) {
      throw new IllegalStateException(
          "The cache manager class "
              + bean.getClass().getName()
              + " cannot be extended, so with memberlist.cache-eviction.enabled=true its own"
              + " @Scheduled and @EventListener methods are not called. Move them to another bean,"
              + " or "
              + Proxies.remedy(bean.getClass()));
    }
    application
        .getBeansOfType(ScheduledAnnotationBeanPostProcessor.class, false, false)
        .forEach((unused, jobs) -> jobs.postProcessAfterInitialization(bean, name));

    var context = new HiddenMethods(application);
    var beans = context.getBeanFactory();
    beans.setParentBeanFactory(application.getBeanFactory());
    beans.registerSingleton(name, bean);
    application
        .getBeansOfType(EventListenerFactory.class, false, false)
        .forEach(beans::registerSingleton);
    var listeners = new EventListenerMethodProcessor();
    listeners.setApplicationContext(context);
    listeners.postProcessBeanFactory(beans);
    listeners.afterSingletonsInstantiated();
  }

  @Override
  public void addApplicationListener(ApplicationListener<?> listener) {
    application.addApplicationListener(listener);
  }

  @Override
  public void publishEvent(Object resultOfListener) {
    application.publishEvent(resultOfListener);
  }

  @Override
  protected void assertBeanFactoryActive() {}
}
