package io.memberlist.spring.internal;

import java.util.List;
import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Defines the logger group {@code memberlist} for {@code logging.level.memberlist} and the
 * actuator. The group is added as a property only if its level is configured, because binding it
 * delays startup by a few milliseconds.
 */
final class LoggerGroup
    implements EnvironmentPostProcessor, ApplicationListener<ApplicationPreparedEvent> {

  private static final String GROUP = "memberlist";
  private static final String ROOT_LOGGER = "io.memberlist";
  private static final String PROPERTY_SOURCE = "memberlistLoggerGroup";

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    if (environment.containsProperty("logging.level." + GROUP)
        && !environment.getPropertySources().contains(PROPERTY_SOURCE)) {
      environment
          .getPropertySources()
          .addLast(
              new MapPropertySource(
                  PROPERTY_SOURCE, Map.of("logging.group." + GROUP, ROOT_LOGGER)));
    }
  }

  @Override
  public void onApplicationEvent(ApplicationPreparedEvent event) {
    var beans = event.getApplicationContext().getBeanFactory();
    if (beans.getSingleton(LoggingApplicationListener.LOGGER_GROUPS_BEAN_NAME)
            instanceof LoggerGroups groups
        && groups.get(GROUP) == null) {
      groups.putAll(Map.of(GROUP, List.of(ROOT_LOGGER)));
    }
  }
}
