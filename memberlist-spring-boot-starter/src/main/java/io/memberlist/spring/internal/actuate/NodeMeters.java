package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.metrics.Metric;
import io.memberlist.metrics.MetricsListener;
import io.memberlist.metrics.micrometer.MemberlistMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * Registers the meters of every {@link Memberlist} bean, tagged with the bean's name. Timers are
 * recorded only for a node that uses the starter's {@code Config} bean. The meters are removed when
 * the context closes.
 */
final class NodeMeters
    implements MeterBinder, MetricsListener, AutoCloseable, AopInfrastructureBean {

  private static final String DEFAULT_BEAN_NAME = "memberlist";

  private final ListableBeanFactory beans;
  private final Map<String, String> labels;
  private final boolean referenceNames;
  private final LongSupplier pendingEvents;
  private final Map<String, MemberlistMetrics> meters = new ConcurrentHashMap<>();
  private volatile @Nullable MemberlistMetrics primary;

  NodeMeters(
      ListableBeanFactory beans,
      Map<String, String> labels,
      boolean referenceNames,
      LongSupplier pendingEvents) {
    this.beans = beans;
    this.labels = labels;
    this.referenceNames = referenceNames;
    this.pendingEvents = pendingEvents;
  }

  /** Looks up the nodes only now, because their configuration depends on this bean. */
  @Override
  public synchronized void bindTo(MeterRegistry registry) {
    var nodes = beans.getBeansOfType(Memberlist.class);
    for (var node : nodes.entrySet()) {
      boolean isPrimary = node.getKey().equals(DEFAULT_BEAN_NAME) || nodes.size() == 1;
      var bound =
          meters.computeIfAbsent(node.getKey(), name -> meters(name, node.getValue(), isPrimary));
      bound.bindTo(registry);
      if (isPrimary) {
        primary = bound;
      }
    }
  }

  private MemberlistMetrics meters(String name, Memberlist node, boolean isPrimary) {
    var statistics = node.statistics();
    LongSupplier waiting = () -> statistics.get(Metric.EVENTS_PENDING) + pendingEvents.getAsLong();
    return new MemberlistMetrics(
        () -> statistics,
        isPrimary ? Map.of(Metric.EVENTS_PENDING, waiting) : Map.of(),
        name,
        labels,
        referenceNames);
  }

  @Override
  public void timer(Metric metric, long nanos) {
    var target = primary;
    if (target != null) {
      target.timer(metric, nanos);
    }
  }

  @Override
  public void sample(Metric metric, long value) {
    var target = primary;
    if (target != null) {
      target.sample(metric, value);
    }
  }

  @Override
  public synchronized void close() {
    meters.values().forEach(MemberlistMetrics::close);
    meters.clear();
    primary = null;
  }
}
