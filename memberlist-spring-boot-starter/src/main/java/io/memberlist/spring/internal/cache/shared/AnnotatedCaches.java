package io.memberlist.spring.internal.cache.shared;

import static java.util.stream.Collectors.toCollection;

import java.lang.reflect.AnnotatedElement;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the caches that the annotations of Spring and JCache name, without creating a bean. */
public final class AnnotatedCaches {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /**
   * A cache in an annotation.
   *
   * @param loads whether the annotation is {@code @Cacheable} or {@code @CacheResult}
   * @param manager the manager's bean name, empty for the default one, or null for a resolver
   */
  record Use(String cache, boolean loads, @Nullable String manager) {}

  private final CacheOperationSource source;
  private final Set<Use> uses = new LinkedHashSet<>();

  private AnnotatedCaches(CacheOperationSource source) {
    this.source = source;
  }

  /** Returns the names in the caching annotations of all beans. */
  public static Set<String> names(ConfigurableListableBeanFactory beans) {
    var aspects = beans.getBeanNamesForType(CacheAspectSupport.class, false, false);
    return Stream.of(aspects)
        .flatMap(name -> of(beans.getBean(name, CacheAspectSupport.class), beans).stream())
        .map(Use::cache)
        .collect(toCollection(TreeSet::new));
  }

  /** Returns the uses on which an aspect acts. */
  static Set<Use> of(CacheAspectSupport aspect, ConfigurableListableBeanFactory beans) {
    var source = aspect.getCacheOperationSource();
    if (source == null) {
      return Set.of();
    }
    var found = new AnnotatedCaches(CacheAnnotations.original(source));
    boolean woven = !(aspect instanceof CacheInterceptor);
    for (var name : beans.getBeanDefinitionNames()) {
      try {
        if (woven || mayHaveProxy(beans.getSingleton(name))) {
          found.addClass(AutoProxyUtils.determineTargetClass(beans, name));
        }
      } catch (RuntimeException | LinkageError e) {
        log.debug("Could not look for cache names in bean '{}': {}", name, e.toString());
      }
    }
    return found.uses;
  }

  /**
   * Rules out the many beans without a proxy, whose annotations have no effect. A factory's
   * product, such as a repository, may be a proxy although the factory is not.
   */
  private static boolean mayHaveProxy(@Nullable Object singleton) {
    return singleton == null || singleton instanceof FactoryBean || AopUtils.isAopProxy(singleton);
  }

  private void addClass(@Nullable Class<?> type) {
    if (type == null || !source.isCandidateClass(type)) {
      return;
    }
    addJCache(type);
    for (var method : ReflectionUtils.getAllDeclaredMethods(type)) {
      addJCache(method);
      // Asked for its operations, the source would keep an entry even for a method without any.
      if (source.hasCacheOperations(method, type)) {
        Objects.requireNonNull(source.getCacheOperations(method, type)).forEach(this::add);
      }
    }
  }

  private void add(CacheOperation operation) {
    var manager = operation.getCacheResolver().isEmpty() ? operation.getCacheManager() : null;
    for (var cache : operation.getCacheNames()) {
      uses.add(new Use(cache, operation instanceof CacheableOperation, manager));
    }
  }

  private void addJCache(AnnotatedElement element) {
    for (var annotation : element.getAnnotations()) {
      var type = annotation.annotationType();
      if (type.getPackageName().equals("javax.cache.annotation")
          && AnnotationUtils.getValue(annotation, "cacheName") instanceof String cache
          && !cache.isEmpty()) {
        uses.add(new Use(cache, type.getSimpleName().equals("CacheResult"), ""));
      }
    }
  }
}
