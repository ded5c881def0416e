package io.memberlist.cluster.internal.eviction;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.eviction.CacheMessage.Reloads;
import io.memberlist.cluster.internal.standing.BestEffort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tells newcomers which caches reload here, so that they send their puts even if they never read.
 * Use this class only from the callbacks and tasks of its channel.
 */
final class ReloadNotices {

  private final Memberlist node;
  private final Channel channel;
  private final LocalCaches caches;
  private final Predicate<Node> isReceiver;

  /**
   * The incarnation in which each member was told. It has another once it has restarted, or has
   * been unreachable and may have lost a notice.
   */
  private Map<String, Long> told = Map.of();

  ReloadNotices(Memberlist node, Channel channel, LocalCaches caches, Predicate<Node> isReceiver) {
    this.node = node;
    this.channel = channel;
    this.caches = caches;
    this.isReceiver = isReceiver;
  }

  void started() {
    told = Map.of();
    membersChanged();
  }

  void membersChanged() {
    var members = new HashMap<String, Long>();
    var newcomers = new ArrayList<String>();
    for (var member : node.members()) {
      if (isReceiver.test(member)) {
        members.put(member.name(), member.incarnation());
        if (told.getOrDefault(member.name(), -1L) != member.incarnation()) {
          newcomers.add(member.name());
        }
      }
    }
    told = members;
    if (!newcomers.isEmpty()) {
      for (var reloading : caches.reloading()) {
        BestEffort.sendIfRunning(channel, newcomers, new Reloads(reloading).encode());
      }
    }
  }
}
