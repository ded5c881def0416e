package io.memberlist.spring.internal.cache;

import java.lang.reflect.AnnotatedElement;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ReflectionUtils;

/** Reads and checks the names in {@code memberlist.cache-eviction.caches}. */
public final class CacheNames {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private CacheNames() {}

  /** Drops blanks and the spaces around names, and splits an item that is itself a list. */
  public static Set<String> asMeant(Collection<String> typed) {
    var names = new LinkedHashSet<String>();
    for (var item : typed) {
      for (var name : item.split(",", -1)) {
        names.add(name.strip());
      }
    }
    names.remove("");
    return names;
  }

  /** Warns of each name that no manager lists and no annotation uses, without creating a cache. */
  public static void check(SharedCaches caches, BeanFactory beans) {
    var known = new TreeSet<>(caches.existing());
    if (!known.containsAll(caches.names())
        && beans instanceof ConfigurableListableBeanFactory all) {
      for (var aspect : beans.getBeanProvider(CacheAspectSupport.class)) {
        var source = aspect.getCacheOperationSource();
        if (source != null) {
          List.of(all.getBeanDefinitionNames())
              .forEach(bean -> addAnnotated(known, source, all, bean));
        }
      }
    }
    for (var name : caches.names()) {
      if (!known.contains(name)) {
        log.warn(
            "Unknown cache '{}' in memberlist.cache-eviction.caches; available caches: {}. Names"
                + " must match exactly, and are separated by commas. If the application creates this"
                + " cache later, its evictions are sent all the same",
            name,
            known);
      }
    }
  }

  private static void addJCacheNames(Set<String> names, AnnotatedElement element) {
    for (var annotation : element.getAnnotations()) {
      if (annotation.annotationType().getPackageName().equals("javax.cache.annotation")
          && AnnotationUtils.getValue(annotation, "cacheName") instanceof String name
          && !name.isEmpty()) {
        names.add(name);
      }
    }
  }

  private static void addAnnotated(
      Set<String> names,
      CacheOperationSource source,
      ConfigurableListableBeanFactory beans,
      String bean) {
    try {
      var type = AutoProxyUtils.determineTargetClass(beans, bean);
      if (type == null || !source.isCandidateClass(type)) {
        return;
      }
      addJCacheNames(names, type);
      for (var method : ReflectionUtils.getAllDeclaredMethods(type)) {
        addJCacheNames(names, method);
        var operations = source.getCacheOperations(method, type);
        if (operations != null) {
          operations.forEach(operation -> names.addAll(operation.getCacheNames()));
        }
      }
    } catch (RuntimeException | LinkageError e) {
      log.debug("Could not look for cache names in bean '{}': {}", bean, e.toString());
    }
  }
}
