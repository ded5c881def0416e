package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.internal.discovery.Instances;
import io.memberlist.spring.internal.events.ClusterEventCounts;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.internal.status.EventBacklog;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.ListableBeanFactory;

/**
 * Registers the meters of cluster events, the coordinator and discovery, and removes them when the
 * context closes.
 */
final class ClusterMeters implements MeterBinder, AutoCloseable {

  private final ListableBeanFactory beans;
  private final Map<String, String> labels;
  private final Map<Meter, MeterRegistry> clusterMeters = new ConcurrentHashMap<>();

  ClusterMeters(ListableBeanFactory beans, Map<String, String> labels) {
    this.beans = beans;
    this.labels = labels;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    var tags = Tags.of("name", "memberlist");
    for (var label : labels.entrySet()) {
      tags = tags.and(label.getKey(), label.getValue());
    }
    var events = beans.getBeanProvider(ClusterEvents.class).getIfUnique();
    if (events != null) {
      for (var outcome : ClusterEventCounts.Outcome.values()) {
        var counter =
            FunctionCounter.builder(
                    "memberlist.cluster.events", events.counts(), counts -> counts.get(outcome))
                .description("Cluster events, by outcome");
        clusterMeters.put(
            counter.tags(tags.and("outcome", outcome.text())).register(registry), registry);
      }
      var waiting =
          Gauge.builder(
                  "memberlist.cluster.events.waiting",
                  events,
                  bean -> bean.eventBacklog().map(EventBacklog::waiting).orElse(0L))
              .description("Cluster events that wait for this instance's listeners");
      clusterMeters.put(waiting.tags(tags).register(registry), registry);
      var oldest =
          Gauge.builder(
                  "memberlist.cluster.events.oldest",
                  events,
                  bean ->
                      bean.eventBacklog()
                          .map(backlog -> backlog.oldest().toMillis() / 1e3)
                          .orElse(0.0))
              .description("For how long the oldest cluster event has waited for the listeners")
              .baseUnit("seconds");
      clusterMeters.put(oldest.tags(tags).register(registry), registry);
    }
    var coordinator = beans.getBeanProvider(MemberlistCoordinator.class).getIfUnique();
    var node = beans.getBeanProvider(Memberlist.class).getIfUnique();
    if (coordinator != null && node != null) {
      var gauge =
          Gauge.builder(
                  "memberlist.coordinator",
                  coordinator,
                  bean ->
                      bean.peek().filter(name -> name.equals(node.config().name())).isPresent()
                          ? 1
                          : 0)
              .description("1 if this node is the coordinator, otherwise 0");
      clusterMeters.put(gauge.tags(tags).register(registry), registry);
      var skipped =
          FunctionCounter.builder(
                  "memberlist.coordinator.skipped", coordinator, MemberlistCoordinator::skipped)
              .description("Scheduled runs and deferred calls that were skipped, or may have been");
      clusterMeters.put(skipped.tags(tags).register(registry), registry);
      var vacancy =
          Gauge.builder(
                  "memberlist.coordinator.vacancy", coordinator, c -> c.vacancy().toMillis() / 1e3)
              .description("For how long there has been no coordinator")
              .baseUnit("seconds");
      clusterMeters.put(vacancy.tags(tags).register(registry), registry);
    }
    if (beans.containsBean("memberlistInstances")) {
      var counter =
          FunctionCounter.builder(
                  "memberlist.discovery.last.resort",
                  beans.getBean(Instances.class),
                  Instances::lastResortCalls)
              .description("Calls sent to the last address of an instance that fell silent");
      clusterMeters.put(counter.tags(tags).register(registry), registry);
    }
  }

  @Override
  public void close() {
    clusterMeters.forEach((meter, registry) -> registry.remove(meter));
    clusterMeters.clear();
  }
}
