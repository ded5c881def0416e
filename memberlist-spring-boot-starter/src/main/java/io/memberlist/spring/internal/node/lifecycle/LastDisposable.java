package io.memberlist.spring.internal.node.lifecycle;

import io.memberlist.AliveDelegate;
import io.memberlist.Memberlist;
import io.memberlist.spring.internal.node.access.NodeUser;
import io.memberlist.transport.TransportFactory;
import java.lang.ref.WeakReference;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.PriorityOrdered;

/**
 * Shuts the node down after the application's beans have been destroyed. Until then, work that
 * needs the node may still run, such as the tasks of an executor with {@code await-termination}.
 *
 * <p>Spring destroys its disposable beans in the reverse order of their registration, and a bean's
 * dependents before it. This class leaves that order unchanged:
 *
 * <ol>
 *   <li>This bean is a post-processor, so it is registered before all ordinary beans.
 *   <li>It registers the node and each {@link NodeUser} next, so that destroying them never
 *       destroys a dependent bean early.
 *   <li>A bean that the node needs keeps its place in the order, but its destruction is postponed
 *       until the node has shut down.
 * </ol>
 */
public final class LastDisposable
    implements BeanFactoryPostProcessor,
        InstantiationAwareBeanPostProcessor,
        PriorityOrdered,
        DisposableBean {

  private static final Logger log = LoggerFactory.getLogger(LastDisposable.class);

  /** Spring Cloud's bean that holds the load balancers for calling other services by name. */
  private static final String LOAD_BALANCERS = "loadBalancerClientFactory";

  /**
   * The singletons as created, before any wrapping. The references are weak because an application
   * may remove beans; Spring itself holds those that it will destroy.
   */
  private final Map<String, WeakReference<Object>> originals = new ConcurrentHashMap<>();

  private final Map<String, Object> postponed = new LinkedHashMap<>();
  private @Nullable DefaultListableBeanFactory beans;
  private @Nullable Memberlist node;
  private boolean destroyed;

  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
    beans = (DefaultListableBeanFactory) factory;
    for (var type : List.of(Memberlist.class, NodeUser.class)) {
      for (var name : factory.getBeanNamesForType(type, false, false)) {
        beans.registerDisposableBean(name, () -> {}); // Reserves a place in the destruction order.
      }
    }
  }

  @Override
  public boolean postProcessAfterInstantiation(Object bean, String name) {
    noteOriginal(bean, name);
    return true;
  }

  /**
   * Remembers beans that are records, for which Spring skips {@link
   * #postProcessAfterInstantiation}. Other objects are ignored here, because one may be initialized
   * under a bean's name without being that bean.
   */
  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof Record) {
      noteOriginal(bean, name);
    }
    return bean;
  }

  /** Remembers a singleton as created, because Spring destroys that object and not its wrapper. */
  private void noteOriginal(Object bean, String name) {
    if (beans != null && beans.isSingletonCurrentlyInCreation(name)) {
      originals.put(name, new WeakReference<>(bean));
      // Purge the names of removed beans, so that the map does not grow without limit.
      if (originals.size() > 2 * beans.getBeanDefinitionCount()) {
        originals.entrySet().removeIf(entry -> !beans().containsBeanDefinition(entry.getKey()));
      }
    }
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  /** Keeps the node and the beans that it needs alive until all other beans have been destroyed. */
  void shutDownAtTheEnd(Memberlist node) {
    this.node = node;
    // Registered last, postponeNeededBeans runs first, when Spring has already fixed the
    // destruction order. Calling it now would change that order, because it registers destroy
    // callbacks even for beans that have none.
    beans().registerDisposableBean(LastDisposable.class.getName(), this::postponeNeededBeans);
  }

  private void postponeNeededBeans() {
    var needed = new HashSet<String>();
    for (var name : beans().getSingletonNames()) {
      var bean = beans().getSingleton(name);
      if (bean instanceof Memberlist
          || bean instanceof NodeUser
          || bean instanceof TransportFactory
          || bean instanceof AliveDelegate
          || name.equals(LOAD_BALANCERS)) {
        addWithDependencies(name, needed);
      }
    }
    for (var name : needed) {
      if (beans().containsBeanDefinition(name) && beans().containsSingleton(name)) {
        var original = originals.get(name);
        var bean = original != null ? original.get() : beans().getSingleton(name);
        if (bean != null) { // If it was garbage-collected, Spring had no destroy callback for it.
          beans().registerDisposableBean(name, () -> atTurnOf(name, bean));
        }
      }
    }
  }

  private void addWithDependencies(String name, Set<String> names) {
    if (names.add(name)) {
      for (var dependency : beans().getDependenciesForBean(name)) {
        addWithDependencies(dependency, names);
      }
    }
  }

  private void atTurnOf(String name, Object bean) {
    if (destroyed) {
      destroyBean(name, bean);
    } else {
      postponed.put(name, bean);
    }
  }

  @Override
  public void destroy() {
    destroyed = true;
    try {
      if (node != null) {
        node.shutdown();
      }
    } finally {
      log.debug("Destroying the beans that the node has needed: {}", postponed.keySet());
      postponed.forEach(this::destroyBean);
      postponed.clear();
    }
  }

  private void destroyBean(String name, Object bean) {
    // Remove the listeners first. Each load balancer is a child context, whose closing event would
    // reach listeners that are already destroyed.
    if (name.equals(LOAD_BALANCERS)
        && beans().getSingleton(AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME)
            instanceof ApplicationEventMulticaster events) {
      events.removeAllListeners();
    }
    try {
      beans().destroyBean(name, bean);
    } catch (RuntimeException e) {
      log.warn("Could not destroy bean '{}'", name, e);
    }
  }

  private DefaultListableBeanFactory beans() {
    return Objects.requireNonNull(beans);
  }
}
