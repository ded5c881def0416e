package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.beans.BeanClasses;
import io.memberlist.spring.internal.cache.hibernate.SecondLevel;
import io.memberlist.spring.internal.cache.shared.AnnotatedCaches;
import io.memberlist.spring.internal.cache.shared.CacheNames;
import io.memberlist.spring.internal.cache.shared.SharedCaches;
import io.memberlist.spring.internal.cache.stores.Store;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses a bean that uses a shared cache through JCache's own API, whose changes no proxy sees. A
 * listener could not stand in for one, because JCache reports no {@code clear()}. Needs JCache.
 *
 * <ol>
 *   <li>A bean that keeps such a cache in a field uses it.
 *   <li>A bean that keeps its manager uses all its caches if its class removes or replaces entries,
 *       and names no cache that is left out.
 *   <li>It uses none if its class only reads. Nor does Bucket4j's, once some cache is left out: it
 *       uses only the one that holds its buckets.
 *   <li>Any other may only pass the manager on. It counts as using the caches that have no other
 *       user: those that no annotation and no region of Hibernate names.
 * </ol>
 */
final class JCacheUsers {

  private static final List<String> BUCKET4J =
      List.of("com.giffing.bucket4j.", "io.github.bucket4j.");

  private final Map<String, javax.cache.CacheManager> managersOfShared = new TreeMap<>();
  private final Set<String> withoutOtherUser = new TreeSet<>();
  private final Set<String> leftOut;
  private final CacheNames excluded;
  private final Map<Class<?>, Set<String>> reached = new ConcurrentHashMap<>();
  private final Map<Class<?>, Collection<Field>> fields = new ConcurrentHashMap<>();
  private final ConfigurableListableBeanFactory beans;

  /** Checks all beans, of which the singletons must exist. */
  JCacheUsers(SharedCaches caches, ConfigurableListableBeanFactory beans) {
    this.beans = beans;
    for (var cache : caches.named(caches.names())) {
      for (var each : cache.stores()) {
        if (Store.of(each) instanceof Store.OfJCache(var store)) {
          managersOfShared.put(cache.name(), store.getCacheManager());
        }
      }
    }
    excluded = caches.excluded();
    leftOut = caches.managers().names();
    leftOut.removeIf(caches::isShared);
    if (!managersOfShared.isEmpty()) {
      withoutOtherUser.addAll(managersOfShared.keySet());
      withoutOtherUser.removeAll(AnnotatedCaches.names(beans));
      withoutOtherUser.removeAll(SecondLevel.regions(beans));
      for (var name : beans.getBeanDefinitionNames()) {
        check(name, beans.containsSingleton(name) ? beans.getSingleton(name) : null);
      }
    }
  }

  /**
   * Checks a bean. If it is created later, only a manager is certain now, so check it again then.
   */
  void check(String name, @Nullable Object proxy) {
    if (managersOfShared.isEmpty()) {
      return;
    }
    var target = proxy == null ? null : AopProxyUtils.getSingletonTarget(proxy);
    var bean = target != null ? target : proxy;
    var type = classOf(bean, name);
    if (type == null) {
      return;
    }
    for (var field : fieldsOf(type)) {
      var value =
          bean != null && field.trySetAccessible() ? ReflectionUtils.getField(field, bean) : null;
      var used =
          !(value instanceof javax.cache.CacheManager)
                  && mentions(ResolvableType.forField(field), javax.cache.CacheManager.class, 2)
              ? reachedBy(type)
              : usedThrough(value, type);
      if (!used.isEmpty()) {
        throw new IllegalStateException(
            ("The bean '%s' keeps %s, through which it can change the caches %s without an eviction"
                    + " reaching the other instances. Use them through Spring's CacheManager or"
                    + " its annotations. If each instance may have its own entries, name them in %s")
                .formatted(name, field.toGenericString(), used, CacheNames.EXCLUDE));
      }
    }
  }

  /** Returns the shared caches that a class counts as using if it keeps their manager. */
  private Set<String> reachedBy(Class<?> keeper) {
    return reached.computeIfAbsent(
        ClassUtils.getUserClass(keeper),
        type -> {
          if (!leftOut.isEmpty() && BUCKET4J.stream().anyMatch(type.getName()::startsWith)) {
            return Set.of();
          }
          var calls = new JCacheCalls(type);
          if (calls.removes() && calls.texts().stream().noneMatch(this::isLeftOut)) {
            return managersOfShared.keySet();
          }
          return calls.onlyReads() ? Set.of() : withoutOtherUser;
        });
  }

  /** An excluded cache need not exist yet. */
  private boolean isLeftOut(String cache) {
    return leftOut.contains(cache) || excluded.contains(cache);
  }

  private @Nullable Class<?> classOf(@Nullable Object bean, String name) {
    try {
      return bean != null ? bean.getClass() : BeanClasses.of(beans, name);
    } catch (BeansException | TypeNotPresentException | LinkageError _) {
      return null; // The class is absent.
    }
  }

  private Collection<Field> fieldsOf(Class<?> type) {
    try {
      return fields.computeIfAbsent(type, JCacheUsers::findFields);
    } catch (IllegalStateException | TypeNotPresentException | LinkageError _) {
      return List.of(); // The class names one that is absent, as optional configurations do.
    }
  }

  /** Lambdas and Spring's own types only pass on what they keep. */
  private static Collection<Field> findFields(Class<?> type) {
    var fields = new ArrayList<Field>();
    if (!type.isHidden() && !isAdapter(type)) {
      ReflectionUtils.doWithFields(
          type,
          fields::add,
          field ->
              !field.isSynthetic()
                  && !field.getDeclaringClass().getName().startsWith("org.springframework.")
                  && Stream.of(javax.cache.Cache.class, javax.cache.CacheManager.class)
                      .anyMatch(it -> mentions(ResolvableType.forField(field), it, 2)));
    }
    return fields;
  }

  private static boolean isAdapter(Class<?> type) {
    return ClassUtils.getAllInterfacesForClassAsSet(type).stream()
            .anyMatch(it -> it.getSimpleName().equals("HibernatePropertiesCustomizer"))
        || Stream.of(
                Cache.class,
                CacheManager.class,
                CacheResolver.class,
                javax.cache.Cache.class,
                javax.cache.CacheManager.class)
            .anyMatch(role -> role.isAssignableFrom(type));
  }

  /** Also looks at type arguments, as of a provider or a map. */
  private static boolean mentions(ResolvableType type, Class<?> role, int depth) {
    return role.isAssignableFrom(type.toClass())
        || (depth > 0
            && Arrays.stream(type.getGenerics()).anyMatch(it -> mentions(it, role, depth - 1)));
  }

  private List<String> usedThrough(@Nullable Object value, Class<?> keeper) {
    return switch (value) {
      case javax.cache.Cache<?, ?> cache when isOf(cache.getCacheManager(), cache.getName()) ->
          List.of(cache.getName());
      case javax.cache.CacheManager manager ->
          reachedBy(keeper).stream().filter(name -> isOf(manager, name)).toList();
      case Map<?, ?> map -> usedThrough(map.values(), keeper);
      case Collection<?> all ->
          all.stream().flatMap(it -> usedThrough(it, keeper).stream()).toList();
      case null, default -> List.of();
    };
  }

  private boolean isOf(javax.cache.CacheManager manager, String cache) {
    return managersOfShared.containsKey(cache)
        && Objects.equals(manager, managersOfShared.get(cache));
  }
}
