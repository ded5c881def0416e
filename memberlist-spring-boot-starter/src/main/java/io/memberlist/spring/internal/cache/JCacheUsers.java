package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.BeanClasses;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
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
 *   <li>A bean that keeps its manager may only pass that on. It counts as using the caches that
 *       have no other user: those that no annotation and no region of Hibernate names.
 * </ol>
 */
final class JCacheUsers {

  private final Set<String> shared = new TreeSet<>();
  private final Set<String> withoutOtherUser = new TreeSet<>();

  private JCacheUsers() {}

  static void refuse(SharedCaches caches, ConfigurableListableBeanFactory beans) {
    var users = new JCacheUsers();
    for (var cache : caches.named(caches.names())) {
      if (cache.instances().stream().anyMatch(it -> Store.of(it) instanceof Store.OfJCache)) {
        users.shared.add(cache.name());
      }
    }
    if (!users.shared.isEmpty()) {
      users.withoutOtherUser.addAll(users.shared);
      users.withoutOtherUser.removeAll(CacheNames.annotated(beans));
      users.withoutOtherUser.removeAll(SecondLevel.regions(beans));
      for (var name : beans.getBeanDefinitionNames()) {
        users.check(name, beans);
      }
    }
  }

  private void check(String name, ConfigurableListableBeanFactory beans) {
    var proxy = beans.containsSingleton(name) ? beans.getSingleton(name) : null;
    var bean =
        proxy == null
            ? null
            : Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(proxy), proxy);
    for (var field : fieldsOf(bean, name, beans)) {
      var used = usedThrough(field, bean);
      if (!used.isEmpty()) {
        throw new IllegalStateException(
            ("The bean '%s' keeps %s, through which it can change the caches %s without an eviction"
                    + " reaching the other instances. Use them through Spring's CacheManager or"
                    + " its annotations. If each instance may have its own entries, name them in %s")
                .formatted(name, field.toGenericString(), used, CacheNames.EXCLUDE));
      }
    }
  }

  /** Lambdas and Spring's own types only pass on what they keep. */
  private static Collection<Field> fieldsOf(
      @Nullable Object bean, String name, ConfigurableListableBeanFactory beans) {
    var fields = new ArrayList<Field>();
    try {
      var type = bean != null ? bean.getClass() : BeanClasses.of(beans, name);
      if (type != null && !type.isHidden() && !isAdapter(type)) {
        ReflectionUtils.doWithFields(
            type,
            fields::add,
            field ->
                !field.isSynthetic()
                    && !field.getDeclaringClass().getName().startsWith("org.springframework.")
                    && isOfJCache(ResolvableType.forField(field), 2));
      }
    } catch (RuntimeException | LinkageError _) {
      // The class names one that is absent, as configurations of optional features do.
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
  private static boolean isOfJCache(ResolvableType type, int depth) {
    return javax.cache.Cache.class.isAssignableFrom(type.toClass())
        || javax.cache.CacheManager.class.isAssignableFrom(type.toClass())
        || (depth > 0
            && Arrays.stream(type.getGenerics()).anyMatch(it -> isOfJCache(it, depth - 1)));
  }

  private Collection<String> usedThrough(Field field, @Nullable Object bean) {
    var value =
        bean != null && field.trySetAccessible() ? ReflectionUtils.getField(field, bean) : null;
    return switch (value) {
      case javax.cache.Cache<?, ?> cache ->
          shared.stream().filter(cache.getName()::equals).toList();
      case javax.cache.CacheManager manager when !JCaches.isLocal(manager, null) -> Set.of();
      case null, default -> withoutOtherUser;
    };
  }
}
