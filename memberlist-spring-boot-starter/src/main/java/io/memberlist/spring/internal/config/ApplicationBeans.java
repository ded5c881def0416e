package io.memberlist.spring.internal.config;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import java.util.ArrayList;
import java.util.List;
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
    var names = new ArrayList<>(namesOf(type));
    for (var excluded : except) {
      names.removeAll(namesOf(excluded));
    }
    var described = new ArrayList<String>();
    for (var name : names) {
      if (!ScopedProxyUtils.isScopedTarget(name) && !isOfStarter(name)) {
        described.add("%s bean '%s'".formatted(type.getSimpleName(), name));
      }
    }
    return described;
  }

  /** Describes the application's own node and {@code Config} beans; empty if it has none. */
  public String describeNodesAndConfigs() {
    var described = new ArrayList<>(describe(Memberlist.class));
    described.addAll(describe(Config.class));
    return String.join(" and ", described);
  }

  private List<String> namesOf(Class<?> type) {
    return List.of(beans.getBeanNamesForType(type, true, false));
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
