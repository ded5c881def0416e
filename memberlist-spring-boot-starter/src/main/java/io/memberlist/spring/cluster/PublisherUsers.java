package io.memberlist.spring.cluster;

import java.lang.reflect.Executable;
import java.util.Arrays;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/** Finds the beans that will get the publisher, by their declarations and without creating any. */
final class PublisherUsers {

  private PublisherUsers() {}

  static boolean areDeclaredIn(ConfigurableListableBeanFactory beans) {
    return Arrays.stream(beans.getBeanDefinitionNames()).anyMatch(name -> isOne(beans, name));
  }

  private static boolean isOne(ConfigurableListableBeanFactory beans, String name) {
    try {
      for (var type = beans.getType(name, false);
          type != null && !HeardTypes.isOfSpring(type);
          type = type.getSuperclass()) {
        if (Arrays.stream(type.getDeclaredConstructors()).anyMatch(PublisherUsers::takesPublisher)
            || Arrays.stream(type.getDeclaredFields()).anyMatch(f -> isPublisher(f.getType()))) {
          return true;
        }
      }
      return beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
          && definition.getResolvedFactoryMethod() != null
          && takesPublisher(definition.getResolvedFactoryMethod());
    } catch (RuntimeException | LinkageError e) {
      return false; // The bean needs a missing library, for example.
    }
  }

  private static boolean takesPublisher(Executable creator) {
    return Arrays.stream(creator.getParameterTypes()).anyMatch(PublisherUsers::isPublisher);
  }

  private static boolean isPublisher(Class<?> type) {
    return ClusterEventPublisher.class.isAssignableFrom(type);
  }
}
