package io.memberlist.spring.internal.advice;

import static java.util.stream.Collectors.toCollection;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the caches and databases in this process that the starter cannot share. */
final class LocalData {

  private static final String[] CACHE_TYPES = {
    "com.github.benmanes.caffeine.cache.Cache",
    "com.github.benmanes.caffeine.cache.AsyncCache",
    "com.google.common.cache.Cache",
    "org.ehcache.Cache"
  };

  private static final Pattern PLAIN_PARENT =
      Pattern.compile("java\\.|org\\.springframework\\.cache\\.");

  private static final String EMBEDDED_DATABASE =
      "org.springframework.jdbc.datasource.embedded.EmbeddedDatabase";

  /** Matches the URLs of H2, HSQLDB, Derby and SQLite, unless they lead to a server. */
  private static final Pattern EMBEDDED_URL =
      Pattern.compile(
          "(?i)jdbc:(\\w+:)?"
              + "(h2:(?!tcp:|ssl:|.*;AUTO_SERVER=TRUE)|hsqldb:(?!hsqls?:|https?:)|derby:(?!//)|sqlite:)");

  private LocalData() {}

  /**
   * Returns the application's caches that get no evictions from other instances: beans by name,
   * fields as {@code Class.field}, and cache managers by class.
   */
  static Set<String> ownCaches(ConfigurableListableBeanFactory beans, OwnBeans own) {
    var names = new TreeSet<String>();
    for (var type : own.present(CACHE_TYPES)) {
      own.existing(type)
          .filter(own::isDefinedByApplication)
          .filter(name -> !behindCacheManagers(beans, own).contains(beans.getBean(name)))
          .forEach(names::add);
      own.stream()
          .filter(bean -> !CacheManager.class.isAssignableFrom(bean.type()))
          .forEach(bean ->
              bean.fields().stream()
                  .filter(field -> type.isAssignableFrom(field.getType()))
                  .forEach(field -> names.add(bean.className() + "." + field.getName())));
    }
    own.stream()
        .filter(bean -> isLocalManager(bean.type(), own))
        .forEach(bean -> names.add(bean.className()));
    return names;
  }

  /**
   * Returns whether the type is a cache manager that seems to keep its entries in this process. One
   * that extends another library's manager, such as Redis's, is assumed not to.
   */
  private static boolean isLocalManager(Class<?> type, OwnBeans own) {
    return CacheManager.class.isAssignableFrom(type)
        && Stream.<Class<?>>iterate(type.getSuperclass(), Objects::nonNull, Class::getSuperclass)
            .map(Class::getName)
            .allMatch(parent -> PLAIN_PARENT.matcher(parent).lookingAt() || own.isOwnClass(parent));
  }

  /**
   * Returns the native caches that belong to a {@code CacheManager}. The starter's cache eviction
   * can reach these.
   */
  private static Set<Object> behindCacheManagers(
      ConfigurableListableBeanFactory beans, OwnBeans own) {
    return own.existing(CacheManager.class)
        .map(name -> beans.getBean(name, CacheManager.class))
        .flatMap(manager -> manager.getCacheNames().stream().map(manager::getCache))
        .filter(Objects::nonNull)
        .map(cache -> cache.getNativeCache())
        .collect(toCollection(() -> Collections.newSetFromMap(new IdentityHashMap<>())));
  }

  /** Returns the bean names of embedded data sources, not their URLs, which may hold passwords. */
  static Set<String> embeddedDatabases(
      ConfigurableListableBeanFactory beans, OwnBeans own, Environment environment) {
    var names = own.existing(DataSource.class).toList();
    var builtBySpring = own.present(EMBEDDED_DATABASE);
    // A proxy may hide the URL. If there is only one data source, fall back on the configured URL.
    var configured = names.size() == 1 ? environment.getProperty("spring.datasource.url", "") : "";
    var embedded = new TreeSet<String>();
    for (var name : names) {
      var source = beans.getBean(name);
      if (builtBySpring.stream().anyMatch(type -> type.isInstance(source))
          || EMBEDDED_URL.matcher(urlOf(source, configured)).lookingAt()) {
        embedded.add(name);
      }
    }
    return embedded;
  }

  /**
   * Returns the JDBC URL from a getter that pools and drivers commonly have. Opening a connection
   * would work for every data source, but might block for half a minute.
   */
  private static String urlOf(Object source, String otherwise) {
    if (source instanceof Advised proxy && !proxy.getTargetSource().isStatic()) {
      return otherwise; // A call to a scoped or lazy proxy might create its target.
    }
    return Stream.of("getJdbcUrl", "getUrl", "getURL")
        .map(getter -> ClassUtils.getMethodIfAvailable(source.getClass(), getter))
        .filter(Objects::nonNull)
        .map(getter -> String.valueOf(ReflectionUtils.invokeMethod(getter, source)))
        .findFirst()
        .orElse(otherwise);
  }
}
