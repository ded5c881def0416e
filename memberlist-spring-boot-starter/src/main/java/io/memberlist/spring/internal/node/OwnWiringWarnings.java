package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.config.PropertiesMemberlistConnectionDetails.NO_SEEDS;

import io.memberlist.AliveDelegate;
import io.memberlist.Config;
import io.memberlist.ConflictDelegate;
import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.MergeDelegate;
import io.memberlist.PingDelegate;
import io.memberlist.metrics.MetricsListener;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.internal.config.ApplicationBeans;
import io.memberlist.spring.internal.config.MockedNodes;
import io.memberlist.spring.internal.config.TestMode;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Warns of seeds and delegate beans that have no effect, because the application defines its own
 * {@link Memberlist} or {@link Config} bean. It checks once, when the application first accepts
 * traffic. That is after the listeners of {@code ApplicationReadyEvent}, which may make the node
 * join.
 */
final class OwnWiringWarnings
    implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.lifecycle");

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient ConfigurableApplicationContext context;
  private final transient ApplicationBeans own;

  private final AtomicBoolean checked = new AtomicBoolean();

  OwnWiringWarnings(ConfigurableApplicationContext context) {
    this.context = context;
    own = new ApplicationBeans(context.getBeanFactory());
  }

  @Override
  public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
    if (event.getSource() != context
        || event.getState() != ReadinessState.ACCEPTING_TRAFFIC
        || checked.getAndSet(true)) {
      return;
    }
    try {
      if (own.describeNodesAndConfigs().isEmpty() || TestMode.isOn(context.getEnvironment())) {
        return;
      }
      var nodes = existing(Memberlist.class).filter(node -> !MockedNodes.isMock(node)).toList();
      if (!nodes.isEmpty()) {
        warnOfUnusedDelegates(nodes);
        warnOfUnusedSeeds(nodes);
      }
    } catch (RuntimeException e) {
      // Log only the class, because an exception from an application bean may quote a key.
      log.debug("Could not look for unused seeds and delegates: {}", e.getClass().getName());
    }
  }

  private void warnOfUnusedSeeds(List<Memberlist> nodes) {
    // MemberlistLifecycle does the joining, and the starter defines it only for its own node.
    if (!isDefined(MemberlistLifecycle.class)
        && nodes.stream().allMatch(node -> node.numMembers() <= 1)
        && hasSeeds()) {
      log.warn(
          "Seeds are configured, but the node of {} is still alone. The starter does not join a node"
              + " that the application defines. Unless your code joins it, replace the bean with a"
              + " MemberlistConfigCustomizer",
          String.join(" and ", own.describe(Memberlist.class)));
    }
  }

  /**
   * Returns whether any seeds are configured. It also reads the property, because with lazy
   * initialization the connection details bean may not exist yet.
   */
  private boolean hasSeeds() {
    var seeds =
        Binder.get(context.getEnvironment())
            .bind("memberlist.join.seeds", Bindable.listOf(String.class));
    return seeds.orElseGet(List::of).stream()
            .anyMatch(seed -> !seed.isBlank() && !seed.equalsIgnoreCase(NO_SEEDS))
        || isDefined(SeedProvider.class)
        || existing(MemberlistConnectionDetails.class).anyMatch(it -> !it.getSeeds().isEmpty());
  }

  private void warnOfUnusedDelegates(List<Memberlist> nodes) {
    // If the starter creates the node, check the Config bean itself, because the node's copy has
    // the starter's delegates added.
    var configs =
        own.describe(Memberlist.class).isEmpty()
            ? existing(Config.class).toList()
            : nodes.stream().map(Memberlist::config).toList();
    var unused =
        Stream.of(
                unused(Delegate.class, Config::delegate, configs),
                unused(EventDelegate.class, Config::events, configs),
                unused(ConflictDelegate.class, Config::conflict, configs),
                unused(PingDelegate.class, Config::ping, configs),
                unused(AliveDelegate.class, Config::alive, configs),
                unused(MergeDelegate.class, Config::merge, configs),
                unused(MetricsListener.class, Config::metricsListener, configs))
            .flatMap(List::stream)
            .toList();
    if (!unused.isEmpty()) {
      log.warn(
          "The node does not call {}, because the starter adds no delegate beans to the application's {}."
              + " Use a MemberlistConfigCustomizer instead, or set each delegate on your Config",
          String.join(", ", unused),
          own.describeNodesAndConfigs());
    }
  }

  /** Describes the delegate beans of a kind, if no configuration has a delegate of that kind. */
  private List<String> unused(
      Class<?> kind, Function<Config, @Nullable Object> delegate, List<Config> configs) {
    if (configs.isEmpty() || configs.stream().anyMatch(config -> delegate.apply(config) != null)) {
      return List.of();
    }
    // Skip the application's own publisher and coordinator beans, which need not be in a Config.
    return own.describe(kind, MemberlistEventPublisher.class, MemberlistCoordinator.class);
  }

  private boolean isDefined(Class<?> type) {
    return context.getBeanNamesForType(type, true, false).length > 0;
  }

  /**
   * Returns the singletons of a type that have been created already. It avoids {@code getBean},
   * which would make a {@code FactoryBean} create its product.
   */
  private <T> Stream<T> existing(Class<T> type) {
    return Stream.of(context.getBeanNamesForType(type, false, false))
        .map(context.getBeanFactory()::getSingleton)
        .filter(type::isInstance)
        .map(type::cast);
  }
}
