package io.memberlist.spring.internal.aot;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;

/**
 * Tracks the settings that decide which beans exist. Spring's AOT processing freezes them at build
 * time, so the generated code calls {@link #check} for each at startup.
 */
public final class FrozenSettings {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  /** The only setting that can still be switched off at run time after AOT processing. */
  public static final String WEBSOCKET = "memberlist.websocket.enabled";

  static final String BEAN = FrozenSettings.class.getName();

  /** The default value of each setting, by property name. */
  final Map<String, String> defaults =
      new TreeMap<>(
          // Only settings without @ConditionalOnSwitch are listed; noteSwitch adds the others.
          Map.of(
              "memberlist.ui.enabled", "false",
              "memberlist.cluster-events.base-packages", "",
              "management.health.memberlist.enabled", "true",
              "management.info.memberlist.enabled", "false",
              "spring.cloud.bus.enabled", "true",
              "spring.cloud.discovery.enabled", "true",
              "spring.cloud.discovery.blocking.enabled", "true",
              "spring.cloud.discovery.reactive.enabled", "true",
              "spring.cloud.loadbalancer.configurations", "default"));

  private FrozenSettings() {}

  /** Returns whether this JVM is processing an application ahead of time, instead of running it. */
  public static boolean isBuilding() {
    return SpringProperties.getFlag("spring.aot.processing");
  }

  /**
   * Records that a condition has read this on/off property. Does nothing outside AOT processing.
   */
  public static void noteSwitch(
      ConfigurableListableBeanFactory beans, String name, boolean byDefault) {
    if (isBuilding()) {
      of(beans).defaults.put(name, String.valueOf(byDefault));
    }
  }

  static FrozenSettings of(ConfigurableListableBeanFactory beans) {
    if (!beans.containsSingleton(BEAN)) {
      beans.registerSingleton(BEAN, new FrozenSettings());
    }
    return beans.getBean(BEAN, FrozenSettings.class);
  }

  /**
   * Warns if a property is set at run time to a value other than its build-time one, unless the new
   * value still takes effect.
   */
  public static void check(Environment environment, String name, String built) {
    var given = value(environment, name, built);
    boolean heeded = name.equals(WEBSOCKET) && given.equals("false");
    if (!given.equals(built) && !heeded) {
      log.warn(
          "{} is '{}', but the application was built ahead of time with '{}', which decided what"
              + " beans it has. Set the property in the build, or start without AOT",
          name,
          given,
          built);
    }
  }

  /** Returns the value in normal form: a boolean as true or false, and a list joined by commas. */
  static String value(Environment environment, String name, String fallback) {
    var binder = Binder.get(environment);
    try {
      return fallback.equals("true") || fallback.equals("false")
          ? binder.bind(name, Boolean.class).map(String::valueOf).orElseGet(() -> fallback)
          : String.join(
              ",",
              binder.bind(name, Bindable.listOf(String.class)).orElseGet(() -> List.of(fallback)));
    } catch (BindException _) {
      return environment.getProperty(name, fallback);
    }
  }
}
