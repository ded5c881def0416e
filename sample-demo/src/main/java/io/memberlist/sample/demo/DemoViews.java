package io.memberlist.sample.demo;

import io.memberlist.cluster.Ownership;
import io.memberlist.sample.ShardController;
import io.memberlist.spring.internal.ui.ClusterViews;
import io.memberlist.spring.internal.ui.Recorders;
import io.memberlist.spring.internal.ui.ShardTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gives the page access to all nodes of this process, so it can show each one's member list. */
final class DemoViews implements ClusterViews {

  private final DemoNodes nodes;
  private final Recorders recorders;
  private final DemoEvents events;
  private final DemoWork work;
  private final Ownership ownership;

  DemoViews(
      DemoNodes nodes, Recorders recorders, DemoEvents events, DemoWork work, Ownership ownership) {
    this.events = events;
    this.work = work;
    this.ownership = ownership;
    this.nodes = nodes;
    this.recorders = recorders;
  }

  @Override
  public List<View> views() {
    var own = nodes.own();
    var views = new ArrayList<View>();
    views.add(new View(own.config().name(), own, true));
    for (var node : nodes.all()) {
      views.add(new View(node.name(), node.memberlist(), node.observing()));
    }
    return views;
  }

  @Override
  public boolean all() {
    return true;
  }

  @Override
  public Map<String, Object> shared() {
    var shared = new LinkedHashMap<>(nodes.propagation().update(this, recorders));
    events.arrival().ifPresent(arrival -> shared.put("arrival", arrival));
    shared.put("work", work.describe());
    return shared;
  }

  @Override
  public List<ShardTable> shards(View view) {
    var shards =
        ShardController.orders(
            nodes.find(view.name()).<Ownership>map(DemoNode::ownership).orElse(ownership));
    return List.of(new ShardTable(shards.name(), shards.count(), shards::ownerOf));
  }

  @Override
  public String controls() {
    return DemoController.PATH;
  }

  @Override
  public List<List<String>> cut() {
    return nodes.network().groups();
  }
}
