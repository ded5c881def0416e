package io.memberlist.spring.internal.config;

import static org.springframework.context.support.PropertySourcesPlaceholderConfigurer.LOCAL_PROPERTIES_PROPERTY_SOURCE_NAME;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/**
 * Binds from the same sources as Spring Boot's {@code @ConfigurationProperties}. Beyond the
 * environment, those are the files of the context's placeholder configurer, if it has just one.
 */
public final class PropertyBinder {

  private PropertyBinder() {}

  public static Binder of(ConfigurableListableBeanFactory beans, Environment environment) {
    var names = beans.getBeanNamesForType(PropertySourcesPlaceholderConfigurer.class, false, false);
    if (names.length == 1
        && beans.getSingleton(names[0]) instanceof PropertySourcesPlaceholderConfigurer only) {
      var sources = only.getAppliedPropertySources();
      // Spring Boot's own configurer adds nothing, and the environment's binder has a warm cache.
      if (!(sources.get(LOCAL_PROPERTIES_PROPERTY_SOURCE_NAME) instanceof MapPropertySource files
          && files.getSource().isEmpty())) {
        return new Binder(
            ConfigurationPropertySources.from(sources),
            new PropertySourcesPlaceholdersResolver(sources));
      }
    }
    return Binder.get(environment);
  }
}
