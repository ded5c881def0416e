package io.memberlist.metrics.micrometer;

import io.memberlist.metrics.Metric;
import io.memberlist.metrics.MetricsListener;
import io.memberlist.metrics.Statistics;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Binds a node's metrics to Micrometer. Counters and gauges read the node's {@link Statistics};
 * durations and samples arrive through {@link MetricsListener}, so also set this object as {@code
 * Config.metricsListener}. Works with several registries; {@link #close} removes the meters from
 * them.
 */
public final class MemberlistMetrics implements MeterBinder, MetricsListener, AutoCloseable {

  private record Bound(MeterRegistry registry, Metric metric, Meter meter) {}

  private final Supplier<Statistics> statistics;
  private final Map<Metric, LongSupplier> gauges;
  private final Tags tags;
  private final boolean referenceNames;
  private final List<Bound> bound = new CopyOnWriteArrayList<>();

  /**
   * Creates an instance that is not yet bound to a registry.
   *
   * @param statistics supplies the node's statistics when a registry is bound
   * @param name value of the tag {@code name}
   * @param labels additional tags
   * @param referenceNames whether to use HashiCorp memberlist's metric names where they exist
   */
  public MemberlistMetrics(
      Supplier<Statistics> statistics,
      String name,
      Map<String, String> labels,
      boolean referenceNames) {
    this(statistics, Map.of(), name, labels, referenceNames);
  }

  /**
   * Like {@link #MemberlistMetrics(Supplier, String, Map, boolean)}, but reads some gauges from
   * other sources.
   *
   * @param statistics supplies the node's statistics when a registry is bound
   * @param gauges the sources to read instead of the statistics
   * @param name value of the tag {@code name}
   * @param labels additional tags
   * @param referenceNames whether to use HashiCorp memberlist's metric names where they exist
   */
  public MemberlistMetrics(
      Supplier<Statistics> statistics,
      Map<Metric, LongSupplier> gauges,
      String name,
      Map<String, String> labels,
      boolean referenceNames) {
    this.statistics = statistics;
    this.gauges = Map.copyOf(gauges);
    this.referenceNames = referenceNames;
    var all = new ArrayList<Tag>();
    all.add(Tag.of("name", name));
    labels.forEach((key, value) -> all.add(Tag.of(key, value)));
    this.tags = Tags.of(all);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    var source = statistics.get();
    for (var metric : Metric.values()) {
      var meter = register(metric, source, registry);
      // A registry that is bound again returns the same meter, which must record only once.
      // Meters of two registries can be equal, so they are compared by identity.
      if (bound.stream().noneMatch(other -> other.meter == meter)) {
        bound.add(new Bound(registry, metric, meter));
      }
    }
  }

  private Meter register(Metric metric, Statistics source, MeterRegistry registry) {
    return switch (metric.kind()) {
      case COUNTER ->
          FunctionCounter.builder(name(metric), source, s -> s.get(metric))
              .description(metric.description())
              .tags(tags(metric))
              .baseUnit(unit(metric))
              .register(registry);
      case GAUGE ->
          Gauge.builder(name(metric), gauge(metric, source))
              .description(metric.description())
              .tags(tags(metric))
              .baseUnit(unit(metric))
              .strongReference(true)
              .register(registry);
      case TIMER ->
          Timer.builder(name(metric))
              .description(metric.description())
              .tags(tags(metric))
              .register(registry);
      case SAMPLE ->
          DistributionSummary.builder(name(metric))
              .description(metric.description())
              .tags(tags(metric))
              .baseUnit(unit(metric))
              .register(registry);
    };
  }

  private Supplier<Number> gauge(Metric metric, Statistics source) {
    var other = gauges.get(metric);
    return other == null ? () -> source.get(metric) : other::getAsLong;
  }

  private String name(Metric metric) {
    var reference = metric.referenceName();
    return referenceNames && reference != null ? reference : metric.meter();
  }

  private Tags tags(Metric metric) {
    var tag = metric.tag();
    var value = metric.tagValue();
    if (tag == null || value == null) {
      return tags;
    }
    boolean reference = referenceNames && metric.referenceName() != null;
    return tags.and(reference ? tag.replace('.', '_') : tag, value);
  }

  /** Returns null for no unit, because Prometheus would append an empty one to the name. */
  private static @Nullable String unit(Metric metric) {
    return metric.unit().isEmpty() ? null : metric.unit();
  }

  @Override
  public void timer(Metric metric, long nanos) {
    for (var each : bound) {
      if (each.metric == metric && each.meter instanceof Timer timer) {
        timer.record(nanos, TimeUnit.NANOSECONDS);
      }
    }
  }

  @Override
  public void sample(Metric metric, long value) {
    for (var each : bound) {
      if (each.metric == metric && each.meter instanceof DistributionSummary summary) {
        summary.record((double) value);
      }
    }
  }

  /** Removes the meters from all registries. */
  @Override
  public void close() {
    var all = List.copyOf(bound);
    all.forEach(each -> each.registry.remove(each.meter));
    bound.removeAll(all);
  }
}
