package io.memberlist.spring.internal.config;

import static org.springframework.context.support.PropertySourcesPlaceholderConfigurer.LOCAL_PROPERTIES_PROPERTY_SOURCE_NAME;

import java.util.ArrayList;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Binds from the environment, and then from the files of the context's placeholder configurer if it
 * has just one, which Spring Boot's {@code @ConfigurationProperties} read too.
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
        // A configurer with sources of its own leaves the environment out.
        var all = new ArrayList<PropertySource<?>>();
        ((ConfigurableEnvironment) environment).getPropertySources().forEach(all::add);
        sources.forEach(all::add);
        return new Binder(
            ConfigurationPropertySources.from(all), new PropertySourcesPlaceholdersResolver(all));
      }
    }
    return Binder.get(environment);
  }
}
