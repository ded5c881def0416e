package io.memberlist.sample.demo;

import io.memberlist.Delegate;
import io.memberlist.Tags;
import io.memberlist.spring.internal.events.ClusterEvents;
import java.util.HashMap;
import java.util.Map;

/** Supplies a demo node's tags and connects its {@link ClusterEvents}. */
final class DemoDelegate implements Delegate {

  private final ClusterEvents events;
  private volatile Map<String, String> tags;

  DemoDelegate(ClusterEvents events, Map<String, String> tags) {
    this.events = events;
    this.tags = Map.copyOf(tags);
  }

  ClusterEvents events() {
    return events;
  }

  Map<String, String> tags() {
    return tags;
  }

  void tags(Map<String, String> wanted) {
    tags = Map.copyOf(wanted);
  }

  @Override
  public byte[] nodeMeta(int limit) {
    // The tag makes the others clear their price list if this node is killed with an unsent
    // eviction.
    var all = new HashMap<>(tags);
    all.put("boot.caches", "1");
    return Tags.encode(all);
  }

  @Override
  public void beforeStart() {
    // Open the event channel by hand, because this ClusterEvents is not a Spring bean.
    events.afterSingletonsInstantiated();
  }
}
