package io.memberlist.spring.test;

import io.memberlist.spring.internal.config.TestMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextLoadException;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.SmartContextLoader;
import org.springframework.util.ClassUtils;

/**
 * Loads a test's context once more, past Spring's cache. A further instance thereby has the test's
 * classes, profiles, properties and mocks.
 */
final class InstanceLauncher {

  /** The address of the first instance, which a further one joins. */
  static final String SEED = "memberlist.test.join";

  private static final String SOURCE = "memberlistInstance";

  /** An embedded database would otherwise be a new and empty one in each instance. */
  private static final List<String> DATABASES =
      List.of(DataSource.class.getName(), "io.r2dbc.spi.ConnectionFactory");

  /** The first instance has created the tables, and a further one must not drop or refill them. */
  private static final Map<String, Object> KEEP_TABLES =
      Map.of(
          "spring.sql.init.mode", "never",
          "spring.jpa.hibernate.ddl-auto", "none",
          "spring.jpa.properties.hibernate.hbm2ddl.auto", "none");

  /** A context loader takes no arguments, but calls the customizers on the loading thread. */
  private static final ScopedValue<ApplicationContextInitializer<ConfigurableApplicationContext>>
      LAUNCHING = ScopedValue.newInstance();

  private final ConfigurableApplicationContext first;
  private final MergedContextConfiguration configuration;

  private InstanceLauncher(
      ConfigurableApplicationContext first, MergedContextConfiguration configuration) {
    this.first = first;
    this.configuration = configuration;
  }

  /** Gives the test's own context a launcher, or adapts the context that is being launched. */
  static void prepare(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    if (LAUNCHING.isBound()) {
      LAUNCHING.get().initialize(context);
    } else {
      context
          .getBeanFactory()
          .registerSingleton(
              InstanceLauncher.class.getName(), new InstanceLauncher(context, configuration));
    }
  }

  ConfigurableApplicationContext launch(
      TestCluster cluster, String name, String seed, String... properties) {
    ApplicationContextInitializer<ConfigurableApplicationContext> adapt =
        context -> {
          // Later customizers, such as that of @DynamicPropertySource, put their sources first too.
          BeanDefinitionRegistryPostProcessor putFirst =
              registry -> configure(context.getEnvironment(), settings(name, seed), properties);
          context.addBeanFactoryPostProcessor(putFirst);
          context.addBeanFactoryPostProcessor(this::shareDatabases);
          context.getBeanFactory().registerSingleton("memberlistTestCluster", cluster);
          var classes = context.getClassLoader();
          if (classes != null && ClassUtils.isPresent("javax.cache.Cache", classes)) {
            context.getBeanFactory().addBeanPostProcessor(new OwnJCache(classes));
          }
        };
    var callersLoader = Thread.currentThread().getContextClassLoader();
    try {
      var loader = (SmartContextLoader) configuration.getContextLoader();
      return (ConfigurableApplicationContext)
          ScopedValue.where(LAUNCHING, adapt).call(() -> loader.loadContext(configuration));
    } catch (Exception e) {
      var cause = e instanceof ContextLoadException ? e.getCause() : e;
      throw new IllegalStateException(name + " did not start: " + cause, cause);
    } finally {
      Thread.currentThread().setContextClassLoader(callersLoader);
    }
  }

  private static void configure(
      ConfigurableEnvironment environment, Map<String, Object> settings, String... properties) {
    environment.getPropertySources().addFirst(new MapPropertySource(SOURCE, settings));
    TestPropertyValues.of(properties).applyTo(environment, TestPropertyValues.Type.MAP, SOURCE);
  }

  private Map<String, Object> settings(String name, String seed) {
    var settings = new HashMap<>(KEEP_TABLES);
    settings.put(SEED, seed);
    settings.put(TestMode.ALONE, false);
    settings.put("memberlist.name", name);
    settings.put("memberlist.standalone", false);
    settings.put("memberlist.join.fail-fast", true); // it joins before its scheduler starts
    settings.put("memberlist.restart", false);
    // A context without a server keeps its values, which also say whether the two ports differ.
    var environment = first.getEnvironment();
    if (environment.containsProperty("local.server.port")) {
      settings.put("server.port", 0);
      var management = environment.getProperty("management.server.port", Integer.class, 0);
      if (management > 0) {
        settings.put("management.server.port", 0);
      }
    }
    return settings;
  }

  /** A singleton takes the place of its definition, and is closed only by the first instance. */
  private void shareDatabases(ConfigurableListableBeanFactory beans) {
    var loader = first.getClassLoader();
    for (var type : DATABASES) {
      if (ClassUtils.isPresent(type, loader)) {
        for (var name :
            first.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), false, true)) {
          if (beans.containsBeanDefinition(name) && !beans.containsSingleton(name)) {
            beans.registerSingleton(name, first.getBean(name));
          }
        }
      }
    }
  }
}
