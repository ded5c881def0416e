package io.memberlist.spring.autoconfigure;

import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.env.Environment;

/**
 * Tells {@code StartClasses} whether the starter is enabled. The flag is static, because Spring
 * Boot runs a preinitializer once per JVM and gives it no environment.
 */
final class StartClassesSwitch
    implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

  private static volatile boolean on = true;

  static boolean isOn() {
    return on;
  }

  /**
   * Orders this listener after Boot reads the configuration, and before it creates its
   * preinitializers.
   */
  @Override
  public int getOrder() {
    return LoggingApplicationListener.DEFAULT_ORDER;
  }

  @Override
  public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
    read(event.getEnvironment());
  }

  static void read(Environment environment) {
    try {
      on = environment.getProperty("memberlist.enabled", Boolean.class, true);
    } catch (ConversionException | IllegalArgumentException e) {
      on = false; // The auto-configuration's condition reports the invalid value.
    }
  }
}
