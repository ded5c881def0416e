package io.memberlist.spring.internal.ownership;

import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.internal.telemetry.FeatureMeters;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;

/** The meters of an application that takes part in ownership. */
final class OwnershipMeters {

  private OwnershipMeters() {}

  static FeatureMeters register(
      ManagedOwnership ownership, ConfigurableApplicationContext context) {
    return FeatureMeters.register(context, (registry, tags) -> bind(ownership, registry, tags));
  }

  private static List<Meter> bind(ManagedOwnership ownership, MeterRegistry registry, Tags tags) {
    return List.of(
        Gauge.builder("memberlist.ownership.instances", ownership, each -> each.instances().size())
            .description("Instances among which the keys are divided")
            .tags(tags)
            .register(registry),
        Gauge.builder("memberlist.ownership.owning", ownership, each -> isOwning(each) ? 1 : 0)
            .description("1 if this instance owns its share of the keys, otherwise 0")
            .tags(tags)
            .register(registry));
  }

  private static boolean isOwning(ManagedOwnership ownership) {
    return ownership.status() == ManagedOwnership.Status.OWNING;
  }
}
