package io.memberlist.spring.internal.overview;

import io.memberlist.Config;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.config.checks.Durations;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorProperties;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipProperties;
import io.memberlist.spring.internal.status.FeatureStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.core.env.Environment;

/**
 * Collects the settings that should match on all instances, in normalised form. Only settings
 * listed here or by a feature are reported, so no secret can leak.
 */
final class ComparedSettings {

  private static final String PREFIX = "memberlist.";

  /**
   * Longer values are cut to this length, and a hash of the whole value is appended. Otherwise the
   * report's own length limit could cut off a difference.
   */
  private static final int MAX_LENGTH = 280;

  private static final List<String> OF_THE_NODE =
      List.of(
          "probeInterval",
          "probeTimeout",
          "suspicionMult",
          "suspicionMaxTimeoutMult",
          "gossipInterval",
          "retransmitMult",
          "pushPullInterval",
          "tcpTimeout",
          "detection.crashEvidence",
          "detection.maxPause",
          "rejoin.enabled",
          "gossipVerifyIncoming",
          "gossipVerifyOutgoing");

  /** The properties that enable features, with their defaults. */
  private static final Map<String, Boolean> SWITCHES =
      Map.of(
          "cache-eviction.enabled", false,
          "cluster-events.enabled", true,
          "websocket.enabled", false,
          "encryption.rotation.enabled", false,
          "discovery.enabled", true);

  private final Map<String, String> settings = new TreeMap<>();
  private final Binder binder;

  private ComparedSettings(Environment environment) {
    binder = Binder.get(environment);
  }

  static Map<String, String> of(
      Config config,
      Environment environment,
      Optional<ManagedOwnership> ownership,
      List<FeatureStatus> features) {
    var compared = new ComparedSettings(environment);
    OF_THE_NODE.forEach(
        name -> compared.put(DataObjectPropertyName.toDashedForm(name), config.value(name)));
    compared.addProperties();
    ownership.ifPresent(compared::addOwnership);
    features.forEach(feature -> compared.settings.putAll(feature.settings()));
    compared.settings.replaceAll((name, value) -> shortened(value));
    return compared.settings;
  }

  private void addProperties() {
    SWITCHES.forEach(
        (name, usual) -> put(name, binder.bind(PREFIX + name, Boolean.class).orElse(usual)));
    var health = binder.bindOrCreate(PREFIX + "health", MemberlistProperties.Health.class);
    put("health.min-members", health.getMinMembers());
    var jobs = binder.bindOrCreate(PREFIX + "coordinator", MemberlistCoordinatorProperties.class);
    put("coordinator.min-members", jobs.getMinMembers());
    put("coordinator.settle-time", jobs.getSettleTime());
    put("coordinator.hand-over-timeout", jobs.getHandOverTimeout());
    put("coordinator.max-lateness", jobs.getMaxLateness());
    var keys = binder.bindOrCreate(PREFIX + "ownership", MemberlistOwnershipProperties.class);
    put("ownership.min-members", keys.getMinMembers());
    put("ownership.takeover-delay", keys.getTakeoverDelay());
  }

  private void addOwnership(ManagedOwnership ownership) {
    for (var shards : ownership.allShards()) {
      settings.put("shards of " + shards.name(), Integer.toString(shards.count()));
    }
  }

  private void put(String name, @Nullable Object value) {
    if (value != null) {
      var text = value instanceof Duration time ? Durations.format(time) : value.toString();
      settings.put(PREFIX + name, text);
    }
  }

  private static String shortened(String value) {
    return value.length() <= MAX_LENGTH
        ? value
        : "%s... (%08x)".formatted(value.substring(0, MAX_LENGTH), value.hashCode());
  }
}
