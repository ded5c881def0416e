package io.memberlist.spring.internal.cache;

import static org.springframework.beans.factory.config.AutowireCapableBeanFactory.AUTOWIRE_CONSTRUCTOR;

import java.beans.PropertyEditorSupport;
import java.lang.reflect.Member;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.PropertyEditorRegistry;
import org.springframework.beans.factory.InjectionPoint;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Lets a cache manager be injected by its class even if its proxy cannot extend that class. Such an
 * injection point gets the manager itself, and all others get the proxy.
 */
final class FinalManagers implements SmartInstantiationAwareBeanPostProcessor {

  /**
   * Captures the current injection point, which Spring passes only to constructors and factory
   * methods.
   */
  public record CurrentInjection(InjectionPoint point) {}

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /**
   * The result when no manager can be supplied. Spring ignores it because it has the wrong type,
   * and falls back to its normal bean lookup.
   */
  private static final Object NO_CANDIDATE = new Object();

  private final ConfigurableListableBeanFactory beans;
  private final Map<Class<?>, Set<String>> namesByClass = new ConcurrentHashMap<>();
  private final Set<Object> warned = ConcurrentHashMap.newKeySet();
  private volatile boolean started;

  private FinalManagers(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /**
   * Makes managers that cannot be subclassed injectable by class. Call it before they or their
   * users are created.
   */
  static FinalManagers makeInjectable(ConfigurableListableBeanFactory beans) {
    var managers = new FinalManagers(beans);
    for (var name : beans.getBeanNamesForType(CacheManager.class, false, false)) {
      var type = beans.getType(name, false);
      if (type != null
          && !type.isInterface()
          && !beans.containsSingleton(name)
          && !type.isAssignableFrom(Proxies.typeOf(CacheManager.class, type))) {
        managers.add(name, type);
      }
    }
    if (!managers.namesByClass.isEmpty()) {
      beans.addBeanPostProcessor(managers);
    }
    beans.addPropertyEditorRegistrar(managers::addEditors);
    return managers;
  }

  /**
   * Makes a new manager injectable by class if its proxy does not extend that class, and registers
   * the scheduled and listener methods that the proxy lacks, or else stops the startup. The class
   * of a bean declared as {@code CacheManager} is not known earlier.
   */
  void created(
      String name, Object bean, Object proxy, @Nullable ConfigurableApplicationContext context) {
    var type = ClassUtils.getUserClass(bean);
    if (!type.isInstance(proxy) && beans.containsBeanDefinition(name)) {
      add(name, type);
      var declaring = ProxyLimits.typesWithMethodsForSpring(bean);
      if (declaring.stream().allMatch(each -> each.isInstance(proxy))) {
        return;
      }
      // Register the scheduled and listener methods only if the proxy has none of them. Spring
      // itself registers the methods that the proxy has, so those would run twice.
      if (context != null
          && declaring.stream().noneMatch(each -> each.isInstance(proxy))
          && beans.getMergedBeanDefinition(name).isSingleton()) {
        HiddenMethods.register(name, bean, context);
      } else {
        var text =
            "The cache manager class {} cannot be extended, so with"
                + " memberlist.cache-eviction.enabled=true its own @Scheduled and @EventListener"
                + " methods are not called. Move them to another bean, or "
                + Proxies.remedy(type);
        if (!started) {
          throw new IllegalStateException(text.replace("{}", type.getName()));
        }
        warnOnce(text, type);
      }
    }
  }

  void started() {
    started = true;
  }

  private void add(String name, Class<?> type) {
    namesByClass.computeIfAbsent(type, any -> new CopyOnWriteArraySet<>()).add(name);
    beans.registerResolvableDependency(type, (ObjectFactory<?>) () -> autowire(type));
  }

  /** Keeps Spring from choosing the bean for an injection point that its proxy does not fit. */
  @Override
  public @Nullable Class<?> predictBeanType(Class<?> type, String name) {
    return namesByClass.getOrDefault(type, Set.of()).contains(name)
        ? Proxies.typeOf(CacheManager.class, type)
        : null;
  }

  /**
   * Registers editors that unwrap the proxy when Spring injects a manager by name, as for
   * {@code @Resource}.
   */
  private void addEditors(PropertyEditorRegistry registry) {
    for (var type : namesByClass.keySet()) {
      registry.registerCustomEditor(
          type,
          new PropertyEditorSupport() {
            @Override
            public void setValue(@Nullable Object bean) {
              super.setValue(bean instanceof Intercepted proxy ? unwrap(proxy, type) : bean);
            }
          });
    }
  }

  private Object autowire(Class<?> type) {
    var names = List.copyOf(namesByClass.getOrDefault(type, Set.of()));
    var chosen = choose(names, type);
    if (chosen.size() > 1) {
      warnOnce(
          "Several cache managers have the class {}, which cannot be extended, so with"
              + " memberlist.cache-eviction.enabled=true they cannot be injected together by it."
              + " Choose one with a @Qualifier, inject them as CacheManagers, or "
              + Proxies.remedy(type),
          type);
    }
    if (chosen.size() != 1) {
      return NO_CANDIDATE;
    }
    boolean existed = beans.containsSingleton(chosen.getFirst());
    var bean = beans.getBean(chosen.getFirst());
    if (bean instanceof Intercepted proxy) {
      return unwrap(proxy, type);
    }
    // If an unproxied bean already existed, Spring's normal lookup finds it.
    return existed ? NO_CANDIDATE : bean;
  }

  /**
   * Chooses among managers of the same class by qualifier, primary or fallback status, and name. A
   * manager that wraps another is not injected into itself.
   */
  private List<String> choose(List<String> names, Class<?> type) {
    var point =
        ((CurrentInjection) beans.autowire(CurrentInjection.class, AUTOWIRE_CONSTRUCTOR, false))
            .point();
    if (!(point instanceof DependencyDescriptor wanted) || wanted.getDependencyType() != type) {
      return onlyOne(names, type);
    }
    var left = names.stream().filter(name -> beans.isAutowireCandidate(name, wanted)).toList();
    left = prefer(left, name -> !isAsking(name, type, wanted.getMember()));
    left = prefer(left, name -> beans.getMergedBeanDefinition(name).isPrimary());
    left = prefer(left, name -> !beans.getMergedBeanDefinition(name).isFallback());
    var called = wanted.getDependencyName();
    return prefer(
        left,
        name -> name.equals(called) || Arrays.asList(beans.getAliases(name)).contains(called));
  }

  /**
   * Returns the names, but throws if there are several. An injection point such as a list expects
   * all the managers, but this class can supply only one. Supplying none could silently leave the
   * list empty.
   */
  private static List<String> onlyOne(List<String> names, Class<?> type) {
    if (names.size() > 1) {
      throw new NoUniqueBeanDefinitionException(
          type,
          names.size(),
          "with memberlist.cache-eviction.enabled=true the cache managers "
              + names
              + " cannot be injected together by their class,"
              + " which cannot be extended. Inject them as CacheManagers, or "
              + Proxies.remedy(type));
    }
    return names;
  }

  private boolean isAsking(String name, Class<?> type, Member point) {
    return beans.isCurrentlyInCreation(name)
        && (point.getDeclaringClass().isAssignableFrom(type)
            || (beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
                && point.equals(definition.getResolvedFactoryMethod())));
  }

  private static List<String> prefer(List<String> names, Predicate<String> better) {
    var best = names.stream().filter(better).toList();
    return best.isEmpty() ? names : best;
  }

  private Object unwrap(Intercepted proxy, Class<?> type) {
    if (!type.isInstance(proxy.getWrappedObject())) {
      return proxy;
    }
    warnOnce(
        "A cache manager is injected by its class {}, which cannot be extended, so evictions made"
            + " through that reference are not sent to other members; all others are. Inject it"
            + " as a CacheManager, or "
            + Proxies.remedy(type),
        type);
    return proxy.getWrappedObject();
  }

  private void warnOnce(String text, Class<?> type) {
    if (warned.add(List.of(text, type))) {
      log.warn(text, type.getName());
    }
  }
}
