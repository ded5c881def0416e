package io.memberlist.spring.test;

import static org.springframework.core.env.StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.Profiles;
import org.springframework.core.env.PropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.util.StringUtils;

/**
 * Keeps test contexts out of the application's cluster and off its port. Their nodes bind a free
 * loopback port and have no seeds, regardless of the application's configuration files. Properties
 * that a test sets itself still apply.
 */
final class LoopbackContextCustomizerFactory implements ContextCustomizerFactory {

  /** A test sets this property to use the application's addresses, port and seeds. */
  private static final String NETWORK = "memberlist.test.network";

  private static final Map<String, Object> LOOPBACK =
      Map.of("memberlist.bind-addr", "127.0.0.1", "memberlist.bind-port", 0);

  /** These values override those in the application's configuration files. */
  private static final Map<String, Object> CLEARED =
      Map.of(
          "memberlist.advertise-addr", "",
          "memberlist.advertise-network", "",
          "memberlist.advertise-port", "",
          "memberlist.cidrs-allowed", "",
          "memberlist.join.seeds", "",
          "memberlist.rejoin.peers-file", "false"); // the starter treats "false" as unset

  /** Maven, Gradle and IDEs put test resources into these folders. */
  private static final List<String> TEST_FOLDERS =
      List.of("/test-classes/", "/resources/test/", "/out/test/", "/bin/test/", "/src/test/");

  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    return TestContextAnnotationUtils.hasAnnotation(testClass, AutoConfigureMemberlist.class)
        ? null // such a test has an in-memory cluster
        : new LoopbackCustomizer();
  }

  /** All instances of this record are equal, so Spring can cache the contexts. */
  private record LoopbackCustomizer() implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration test) {
      var environment = context.getEnvironment();
      if (environment.getProperty(NETWORK, Boolean.class, false)) {
        return;
      }
      var profiles = List.of(test.getActiveProfiles());
      var files = new ArrayList<PropertySource<?>>();
      environment.getPropertySources().forEach(files::add);
      // sources down to the system environment come from the test or its machine, and still apply
      var systemEnvironment = PropertySource.named(SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
      files.subList(0, 1 + files.indexOf(systemEnvironment)).clear();

      var overrides = new HashMap<String, Object>();
      var names = new HashMap<>(LOOPBACK);
      names.putAll(CLEARED);
      names.forEach(
          (name, value) ->
              files.stream()
                  .filter(file -> sets(file, name))
                  .findFirst()
                  .filter(file -> !belongsToTest(file, profiles))
                  .ifPresent(file -> overrides.put(name, value)));
      var sources = environment.getPropertySources();
      if (!overrides.isEmpty()) {
        sources.addBefore(
            files.get(0).getName(), new MapPropertySource("memberlistQuiet", overrides));
      }
      addToDefaults(sources);
    }
  }

  /** Spring Boot keeps the source of this name last, even behind a {@code @PropertySource}. */
  private static void addToDefaults(MutablePropertySources sources) {
    var name = "defaultProperties";
    var defaults = new HashMap<String, Object>();
    if (sources.remove(name) instanceof MapPropertySource present) {
      defaults.putAll(present.getSource());
    }
    defaults.putAll(LOOPBACK);
    sources.addLast(new MapPropertySource(name, defaults));
  }

  private static boolean sets(PropertySource<?> file, String property) {
    var source = ConfigurationPropertySource.from(file);
    var name = ConfigurationPropertyName.of(property);
    return source != null
        && (source.getConfigurationProperty(name) != null
            || source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT);
  }

  /**
   * Returns whether the source is a test resource, or is active only under a profile of the test.
   */
  private static boolean belongsToTest(PropertySource<?> file, List<String> profiles) {
    var path = path(file);
    var name = StringUtils.stripFilenameExtension(path);
    var condition = file.getProperty("spring.config.activate.on-profile");
    return TEST_FOLDERS.stream().anyMatch(path::contains)
        || profiles.stream().anyMatch(profile -> name.endsWith("-" + profile))
        || condition != null
            && Profiles.of(condition.toString()).matches(profiles::contains)
            && !Profiles.of(condition.toString()).matches(profile -> false);
  }

  /** Returns the URL of the source, or an empty string if the source is not a file. */
  private static String path(PropertySource<?> file) {
    if (!(file instanceof EnumerablePropertySource<?> properties)
        || !(OriginLookup.getOrigin(file, properties.getPropertyNames()[0])
            instanceof TextResourceOrigin origin)
        || origin.getResource() == null) {
      return "";
    }
    try {
      return origin.getResource().getURL().toString();
    } catch (IOException e) {
      return "";
    }
  }
}
