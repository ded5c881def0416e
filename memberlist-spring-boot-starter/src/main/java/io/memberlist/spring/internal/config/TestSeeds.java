package io.memberlist.spring.internal.config;

import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.SeedProvider;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.origin.OriginProvider;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Selects the beans that may supply seeds. In a test, the application's own are left out, because
 * they lead to running instances. The test starter does the same for properties.
 */
public final class TestSeeds {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  private final ConfigurableListableBeanFactory beans;
  private final boolean isolated;
  private final Set<Class<?>> logged = ConcurrentHashMap.newKeySet();

  public TestSeeds(ConfigurableApplicationContext context) {
    beans = context.getBeanFactory();
    isolated = TestMode.expectsLoopback(context.getEnvironment());
  }

  /** Returns the providers to ask, in their order. */
  public List<SeedProvider> providers() {
    return beans
        .getBeanProvider(SeedProvider.class)
        .orderedStream()
        .filter(provider -> counts(SeedProvider.class, provider))
        .toList();
  }

  /** Returns the connection details whose seeds count, or else those of the properties. */
  public MemberlistConnectionDetails details(MemberlistConnectionDetails ofProperties) {
    var provider = beans.getBeanProvider(MemberlistConnectionDetails.class);
    var chosen = CompositeConnectionDetails.of(provider);
    var all =
        chosen instanceof CompositeConnectionDetails several
            ? several.delegates()
            : List.of(chosen);
    // The details of a container that the test has started tell their origin.
    var kept =
        all.stream()
            .filter(each ->
                each instanceof OriginProvider || counts(MemberlistConnectionDetails.class, each))
            .toList();
    if (kept.size() == all.size()) {
      return chosen;
    }
    return kept.isEmpty() ? ofProperties : new CompositeConnectionDetails(kept);
  }

  @SuppressWarnings("ReferenceEquality") // finds the name of this very bean
  private boolean counts(Class<?> type, Object bean) {
    if (!isolated) {
      return true;
    }
    var own = new ApplicationBeans(beans);
    boolean counts =
        Stream.of(beans.getBeanNamesForType(type))
            .filter(name -> own.isOfStarter(name) || own.isOfTest(name))
            .anyMatch(name -> beans.getBean(name) == bean);
    if (!counts && logged.add(type)) {
      log.info(
          "The test starter is on the class path, so the seeds of the application's {} are ignored."
              + " Declare the bean in a @TestConfiguration, or set {}=true to use them",
          type.getSimpleName(),
          TestMode.NETWORK);
    }
    return counts;
  }
}
