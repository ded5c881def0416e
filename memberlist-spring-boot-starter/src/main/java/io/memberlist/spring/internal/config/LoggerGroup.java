package io.memberlist.spring.internal.config;

import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Defines the logger group {@code memberlist} for {@code logging.level.memberlist} and the
 * actuator. The group is added as a property only if its level is configured, because binding it
 * delays startup by a few milliseconds.
 */
final class LoggerGroup implements SmartApplicationListener {

  private static final String GROUP = "memberlist";
  private static final String ROOT_LOGGER = "io.memberlist";
  private static final String PROPERTY_SOURCE = "memberlistLoggerGroup";

  @Override
  public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
    return ApplicationEnvironmentPreparedEvent.class.isAssignableFrom(type)
        || ApplicationPreparedEvent.class.isAssignableFrom(type);
  }

  /** Runs when the configuration has been read, and before logging is set up. */
  @Override
  public int getOrder() {
    return LoggingApplicationListener.DEFAULT_ORDER - 1;
  }

  @Override
  public void onApplicationEvent(ApplicationEvent event) {
    if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
      addProperty(prepared.getEnvironment());
    } else if (event instanceof ApplicationPreparedEvent prepared) {
      // Add the group later, because Spring Boot registers its LoggerGroups bean only after this
      // listener has run.
      prepared.getApplicationContext().addBeanFactoryPostProcessor(LoggerGroup::addToActuator);
    }
  }

  private static void addProperty(ConfigurableEnvironment environment) {
    if (environment.containsProperty("logging.level." + GROUP)
        && !environment.getPropertySources().contains(PROPERTY_SOURCE)) {
      environment
          .getPropertySources()
          .addLast(
              new MapPropertySource(
                  PROPERTY_SOURCE, Map.of("logging.group." + GROUP, ROOT_LOGGER)));
    }
  }

  private static void addToActuator(ConfigurableListableBeanFactory beans) {
    if (beans.getSingleton(LoggingApplicationListener.LOGGER_GROUPS_BEAN_NAME)
            instanceof LoggerGroups groups
        && groups.get(GROUP) == null) {
      groups.putAll(Map.of(GROUP, List.of(ROOT_LOGGER)));
    }
  }
}
