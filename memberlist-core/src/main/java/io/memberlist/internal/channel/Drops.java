package io.memberlist.internal.channel;

import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.metrics.Metric;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts and logs the outgoing messages that are dropped unacknowledged because of the sender's
 * limits on size and age. It also logs those dropped at shutdown. The {@link Sender}'s lock guards
 * it.
 */
final class Drops {

  private final ChannelHost host;
  private final Peer local;
  private final Map<Link, Metric> unlogged = new LinkedHashMap<>();

  Drops(ChannelHost host, Peer local) {
    this.host = host;
    this.local = local;
  }

  /**
   * Counts a dropped batch of messages (chunk) and notes it for the log. The drop is ignored if the
   * receiver has been out of the cluster since the batch was sent, even briefly: a returning member
   * reports the loss itself. A drop for a name that no member ever had does count, as the name may
   * be a mistake.
   */
  void add(Link link, Chunk chunk, Metric reason) {
    var peer = link.peer;
    if (peer.node == null || (peer.listed && chunk.sentAt >= peer.listedAt)) {
      host.count(reason, chunk.messages);
      unlogged.put(link, reason);
    }
  }

  /**
   * Defers logging until the {@link Sender}'s lock has been released: adds one log action for each
   * receiver and channel whose messages were dropped.
   */
  void logLater(List<Runnable> afterUnlock) {
    unlogged.forEach((link, reason) -> afterUnlock.add(() -> log(link, reason)));
    unlogged.clear();
  }

  void log(Link link, Metric reason) {
    var why =
        switch (reason) {
          case CHANNEL_DROPPED_FULL ->
              "the backlog is full; send less, or raise "
                  + Backlog.SETTING
                  + " from "
                  + host.backlogBytes();
          case CHANNEL_DROPPED_EXPIRED ->
              link.peer.node == null
                  ? "no member had that name within 60 s"
                  : "they were not confirmed within 60 s";
          default -> "this node stopped before they were confirmed";
        };
    var receiver = link.peer == local ? "this node" : link.peer.name;
    var text = "Channel " + link.channel + " dropped messages for " + receiver + ": " + why;
    host.log().log(isExpected(link, reason) ? Level.INFO : Level.WARN, text);
  }

  /**
   * Returns whether a drop needs no warning. Only the library's control messages qualify, when they
   * expired for an unknown node (such as a reply to a node that had already left), or when this
   * node is stopping and cannot know whether the receiver is still up.
   */
  private static boolean isExpected(Link link, Metric reason) {
    boolean neverListed = reason == Metric.CHANNEL_DROPPED_EXPIRED && link.peer.node == null;
    return Channels.isForCoordination(link.channel)
        && (neverListed || reason == Metric.CHANNEL_DROPPED_STOPPED);
  }
}
