package io.memberlist.spring.cluster;

import io.memberlist.spring.internal.events.HeardTypes;
import java.lang.reflect.Executable;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Finds the beans that inject a {@link ClusterEventPublisher}, from their declarations and without
 * creating them.
 */
final class PublisherUsers {

  private PublisherUsers() {}

  static boolean areDeclaredIn(ConfigurableListableBeanFactory beans) {
    return Arrays.stream(beans.getBeanDefinitionNames()).anyMatch(name -> isOne(beans, name));
  }

  private static boolean isOne(ConfigurableListableBeanFactory beans, String name) {
    try {
      var declared = beans.getType(name, false);
      if (declared == CacheEvictions.class || declared == ReactiveEvents.class) {
        return false; // These hold the publisher, but need no Reactor hooks to find transactions.
      }
      for (var type = declared;
          type != null && !HeardTypes.isOfSpring(type);
          type = type.getSuperclass()) {
        if (Arrays.stream(type.getDeclaredConstructors()).anyMatch(PublisherUsers::takesPublisher)
            || Arrays.stream(type.getDeclaredFields())
                .anyMatch(f -> isPublisher(f.getGenericType()))) {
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
    return Arrays.stream(creator.getGenericParameterTypes()).anyMatch(PublisherUsers::isPublisher);
  }

  /**
   * Returns whether the type is the publisher or has it as a type argument. That covers an injected
   * {@code ObjectProvider}, which Spring does not record as a dependency on the publisher.
   */
  private static boolean isPublisher(Type type) {
    if (type instanceof ParameterizedType generic) {
      return isPublisher(generic.getRawType())
          || Arrays.stream(generic.getActualTypeArguments()).anyMatch(PublisherUsers::isPublisher);
    }
    return type instanceof Class<?> raw && ClusterEventPublisher.class.isAssignableFrom(raw);
  }
}
