package io.memberlist.spring.internal.telemetry;

import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/** Registers the meters of a lazily created feature, which has no {@code MeterBinder} bean. */
public final class FeatureMeters implements ApplicationListener<ContextRefreshedEvent> {

  private final ConfigurableApplicationContext context;
  private final BiFunction<MeterRegistry, Tags, List<Meter>> binder;
  private List<Meter> meters = List.of();
  private @Nullable MeterRegistry registry;

  private FeatureMeters(
      ConfigurableApplicationContext context, BiFunction<MeterRegistry, Tags, List<Meter>> binder) {
    this.context = context;
    this.binder = binder;
  }

  /**
   * Registers the meters once the context has been refreshed. Looking up the registry earlier could
   * cause a dependency cycle, because a {@code MeterBinder} may itself need the feature.
   */
  public static FeatureMeters register(
      ConfigurableApplicationContext context, BiFunction<MeterRegistry, Tags, List<Meter>> binder) {
    var meters = new FeatureMeters(context, binder);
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
        meters = binder.apply(found, tags);
      }
    }
  }

  public synchronized void remove() {
    if (registry != null) {
      meters.forEach(registry::remove);
    }
  }
}
