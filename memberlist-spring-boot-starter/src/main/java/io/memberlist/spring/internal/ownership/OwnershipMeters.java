package io.memberlist.spring.internal.ownership;

import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/** The meters of an application that takes part in ownership. */
final class OwnershipMeters implements ApplicationListener<ContextRefreshedEvent> {

  private final ManagedOwnership ownership;
  private final ConfigurableApplicationContext context;
  private final List<Meter> meters = new ArrayList<>();
  private @Nullable MeterRegistry registry;

  private OwnershipMeters(ManagedOwnership ownership, ConfigurableApplicationContext context) {
    this.ownership = ownership;
    this.context = context;
  }

  /** Waits for the refresh, because one of the registry's binders may itself need the ownership. */
  static OwnershipMeters register(
      ManagedOwnership ownership, ConfigurableApplicationContext context) {
    var meters = new OwnershipMeters(ownership, context);
    context.addApplicationListener(meters);
    if (context.isRunning()) {
      meters.bind();
    }
    return meters;
  }

  @Override
  public void onApplicationEvent(ContextRefreshedEvent event) {
    if (event.getApplicationContext() == context) {
      bind();
    }
  }

  private void bind() {
    var found = context.getBeanProvider(MeterRegistry.class).getIfUnique();
    var tags = Tags.of("name", "memberlist");
    for (var label : context.getBean(MemberlistProperties.class).getMetricLabels().entrySet()) {
      tags = tags.and(label.getKey(), label.getValue());
    }
    synchronized (this) {
      if (found != null && registry == null) {
        registry = found;
        meters.add(
            gauge("memberlist.ownership.instances", each -> each.instances().size())
                .description("Instances among which the keys are divided")
                .tags(tags)
                .register(found));
        meters.add(
            gauge("memberlist.ownership.owning", each -> isOwning(each) ? 1 : 0)
                .description("1 if this instance owns its share of the keys, otherwise 0")
                .tags(tags)
                .register(found));
      }
    }
  }

  private Gauge.Builder<ManagedOwnership> gauge(
      String name, ToDoubleFunction<ManagedOwnership> value) {
    return Gauge.builder(name, ownership, value);
  }

  private static boolean isOwning(ManagedOwnership ownership) {
    return ownership.status() == ManagedOwnership.Status.OWNING;
  }

  synchronized void remove() {
    if (registry != null) {
      meters.forEach(registry::remove);
    }
  }
}
