package io.memberlist.spring.internal.config;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/** Lists the beans that the application defines, as opposed to the starter. It creates no bean. */
public final class ApplicationBeans {

  private final ConfigurableListableBeanFactory beans;

  public ApplicationBeans(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Describes each of the application's beans of a type, as in "Config bean 'mine'". */
  public List<String> describe(Class<?> type, Class<?>... except) {
    var excluded = Stream.of(except).flatMap(this::namesOf).toList();
    return namesOf(type)
        .filter(name -> !excluded.contains(name))
        .filter(name -> !ScopedProxyUtils.isScopedTarget(name) && !isOfStarter(name))
        .map(name -> "%s bean '%s'".formatted(type.getSimpleName(), name))
        .toList();
  }

  /** Describes the application's own node and {@code Config} beans; empty if it has none. */
  public String describeNodesAndConfigs() {
    return String.join(
        " and ",
        Stream.of(Memberlist.class, Config.class)
            .flatMap(type -> describe(type).stream())
            .toList());
  }

  private Stream<String> namesOf(Class<?> type) {
    return Stream.of(beans.getBeanNamesForType(type, true, false));
  }

  /**
   * Returns whether one of the starter's auto-configurations declares the bean. The name alone
   * cannot tell, since an application may use the starter's bean names.
   */
  boolean isOfStarter(String name) {
    var declaring = declaringClass(name);
    return declaring != null
        && declaring.getName().startsWith("io.memberlist.spring.")
        && declaring.getNestHost().isAnnotationPresent(AutoConfiguration.class);
  }

  /** Returns whether the bean is, or comes from, a {@code @TestConfiguration} or test component. */
  boolean isOfTest(String name) {
    var declaring = declaringClass(name);
    return declaring != null
        && MergedAnnotations.from(declaring, SearchStrategy.TYPE_HIERARCHY)
            .isPresent("org.springframework.boot.test.context.TestComponent");
  }

  /** Returns the class that has the bean's factory method, or else the bean's own class. */
  private @Nullable Class<?> declaringClass(String name) {
    if (!beans.containsBeanDefinition(name)) {
      return null;
    }
    var definition = beans.getMergedBeanDefinition(name);
    var factory = definition.getFactoryBeanName();
    if (factory != null) {
      return beans.getType(factory, false);
    }
    return definition instanceof AbstractBeanDefinition plain && plain.hasBeanClass()
        ? plain.getBeanClass()
        : null;
  }
}
