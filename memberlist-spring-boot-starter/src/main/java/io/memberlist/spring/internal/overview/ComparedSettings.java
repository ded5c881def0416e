package io.memberlist.spring.internal.overview;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toUnmodifiableSet;

import io.memberlist.Config;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.advice.MemberlistAdviceProperties;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionProperties;
import io.memberlist.spring.internal.config.checks.Durations;
import io.memberlist.spring.internal.events.MemberlistClusterEventsProperties;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorProperties;
import io.memberlist.spring.internal.node.tags.MemberlistDiscoveryProperties;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipProperties;
import io.memberlist.spring.internal.request.MemberlistRequestsProperties;
import io.memberlist.spring.internal.seeds.MemberlistJdbcProperties;
import io.memberlist.spring.internal.status.FeatureStatus;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.BindableRuntimeHintsRegistrar;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ReflectionUtils;

/**
 * Collects the settings that should match on all instances, in normalised form. These are all
 * properties of the starter, except the secrets and those that describe one instance.
 */
final class ComparedSettings {

  private static final String PREFIX = "memberlist.";

  /**
   * Longer values are cut to this length, and a hash of the whole value is appended. Otherwise the
   * report's own length limit could cut off a difference.
   */
  private static final int MAX_LENGTH = 280;

  /** The live page's properties are not among them, because one instance may serve it for all. */
  private static final List<Class<?>> PROPERTIES =
      List.of(
          MemberlistProperties.class,
          MemberlistAdviceProperties.class,
          MemberlistCacheEvictionProperties.class,
          MemberlistClusterEventsProperties.class,
          MemberlistCoordinatorProperties.class,
          MemberlistDiscoveryProperties.class,
          MemberlistJdbcProperties.class,
          MemberlistOwnershipProperties.class,
          MemberlistRequestsProperties.class);

  /** The properties that no class declares. They are off by default. */
  private static final Set<String> SWITCHES =
      namesOf("websocket.enabled", "encryption.rotation.enabled");

  /** These are never read, nor is anything below them. */
  private static final Set<String> SECRET = namesOf("secret-key", "encryption");

  private static final Set<String> MEANT_TO_DIFFER =
      namesOf(
          "name",
          "tags",
          "metric-labels",
          "bind-addr",
          "bind-port",
          "advertise-addr",
          "advertise-network",
          "advertise-port",
          "dns-config-path",
          "join.seeds",
          "rejoin.peers-file",
          "discovery.hostname",
          "discovery.port",
          "discovery.management-port",
          "discovery.zone");

  /**
   * The properties among {@link InstanceReport#settings}. The report's format fixes them: an
   * instance of the release would show any other, or the lack of one, as a difference.
   */
  private static final Set<String> COMMON =
      namesOf(
          "probe-interval",
          "probe-timeout",
          "suspicion-mult",
          "suspicion-max-timeout-mult",
          "gossip-interval",
          "retransmit-mult",
          "push-pull-interval",
          "tcp-timeout",
          "detection.crash-evidence",
          "detection.max-pause",
          "rejoin.enabled",
          "gossip-verify-incoming",
          "gossip-verify-outgoing",
          "cache-eviction.enabled",
          "cluster-events.enabled",
          "websocket.enabled",
          "encryption.rotation.enabled",
          "discovery.enabled",
          "health.min-members",
          "coordinator.min-members",
          "coordinator.settle-time",
          "coordinator.hand-over-timeout",
          "coordinator.max-lateness",
          "ownership.min-members",
          "ownership.takeover-delay");

  /** Lets a native image read the properties of the features that are off, too. */
  static final class Hints extends BindableRuntimeHintsRegistrar {
    Hints() {
      super(PROPERTIES.toArray(Class<?>[]::new));
    }
  }

  private final Map<String, String> common = new TreeMap<>();
  private final Map<String, String> further = new TreeMap<>();
  private final ApplicationContext context;
  private final Binder binder;

  private ComparedSettings(ApplicationContext context) {
    this.context = context;
    binder = Binder.get(context.getEnvironment());
  }

  private static Set<String> namesOf(String... names) {
    return Stream.of(names).map(name -> PREFIX + name).collect(toUnmodifiableSet());
  }

  static ComparedSettings of(
      Config config,
      ApplicationContext context,
      Optional<ManagedOwnership> ownership,
      List<FeatureStatus> features) {
    var settings = new ComparedSettings(context);
    PROPERTIES.forEach(settings::addProperties);
    SWITCHES.forEach(settings::addSwitch);
    settings.addNode(config);
    ownership.ifPresent(settings::addShards);
    features.forEach(feature -> feature.settings().forEach(settings::addCommon));
    return settings;
  }

  /** Returns the value of {@link InstanceReport#settings}. */
  Map<String, String> common() {
    return common;
  }

  /** Returns the value of {@link InstanceReport#furtherSettings}. */
  Map<String, String> further() {
    return further;
  }

  private void addSwitch(String name) {
    add(name, binder.bind(name, Boolean.class).orElse(false));
  }

  /** The node's values replace the properties', because a preset or a customizer may set them. */
  private void addNode(Config config) {
    for (var setting : Config.settings()) {
      var name = PREFIX + DataObjectPropertyName.toDashedForm(setting);
      if (isCompared(name)) {
        add(name, config.value(setting));
      }
    }
  }

  private void addShards(ManagedOwnership ownership) {
    ownership
        .allShards()
        .forEach(shards -> addCommon("shards of " + shards.name(), shards.count()));
  }

  /** A feature that is off has no bean, and ignores values that it could not read. */
  private <T> void addProperties(Class<T> type) {
    var prefix = requireNonNull(type.getAnnotation(ConfigurationProperties.class)).value();
    var bean =
        context
            .getBeanProvider(type)
            .getIfUnique(() ->
                binder.bindOrCreate(prefix, Bindable.of(type), new IgnoreErrorsBindHandler()));
    addGroup(prefix, type, bean);
  }

  private void addGroup(String prefix, Class<?> type, Object group) {
    for (var property : BeanUtils.getPropertyDescriptors(type)) {
      var name = prefix + "." + DataObjectPropertyName.toDashedForm(property.getName());
      var getter = property.getReadMethod();
      if (getter == null || !isCompared(name)) {
        continue;
      }
      var value = ReflectionUtils.invokeMethod(getter, group);
      if (property.getWriteMethod() != null) {
        add(name, value);
      } else if (value != null && getter.getReturnType().isMemberClass()) {
        addGroup(name, getter.getReturnType(), value);
      }
    }
  }

  private void add(String name, @Nullable Object value) {
    if (COMMON.contains(name) && value != null) {
      addCommon(name, value);
    } else {
      further.put(name, text(value));
    }
  }

  private void addCommon(String name, Object value) {
    common.put(name, text(value));
    further.remove(name);
  }

  private static boolean isCompared(String name) {
    return !SECRET.contains(name) && !MEANT_TO_DIFFER.contains(name);
  }

  private static String text(@Nullable Object value) {
    var text =
        switch (value) {
          case null -> "";
          case Duration time -> Durations.format(time);
          case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
          case Collection<?> items ->
              items.stream().map(String::valueOf).sorted().collect(joining(","));
          default -> value.toString();
        };
    return text.length() <= MAX_LENGTH
        ? text
        : "%s... (%08x)".formatted(text.substring(0, MAX_LENGTH), text.hashCode());
  }
}
