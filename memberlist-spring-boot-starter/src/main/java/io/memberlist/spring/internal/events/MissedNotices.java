package io.memberlist.spring.internal.events;

import io.memberlist.channel.Channel;
import io.memberlist.channel.Gap;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the listeners that they may have missed events. A listener may reload its data on each
 * notice, so notices of dropped events are rate-limited per sender: the first is sent at once, and
 * later ones at most once a second. Calls must be serialized with the channel's handler.
 */
final class MissedNotices {

  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Channel channel;
  private final EventListeners listeners;
  private final EventLosses losses;

  /**
   * The senders whose dropped events were reported to the listeners within the last second. The
   * value is true if more were dropped since, so another notice follows when that second is over.
   */
  private final Map<String, Boolean> resting = new ConcurrentHashMap<>();

  MissedNotices(Channel channel, EventListeners listeners, EventLosses losses) {
    this.channel = channel;
    this.listeners = listeners;
    this.losses = losses;
  }

  /** Logs possible message loss on the channel, and notifies the listeners. */
  void gap(Gap gap) {
    var sender = gap.sender();
    switch (gap.cause()) {
      case DROPPED -> {
        losses.warn(
            "Cluster events of {} were dropped, because this instance was too slow or out of reach."
                + " Make its listeners faster, or let a bulk publisher wait with"
                + " ClusterEventPublisher.awaitRoom",
            sender);
        dropped(sender);
        return;
      }
      case SENDER_FAILED ->
          losses.warn(
              "Cluster events of {} may have been missed, because it has failed, or has stopped"
                  + " out of this instance's reach",
              sender);
      case NOT_OPEN ->
          losses.warn(
              "Cluster events of {} were missed, because they came before the application was ready",
              sender);
      case RESTARTED -> {
        restarted();
        losses.warn(
            "Cluster events may have been missed, because {} was stopped or far behind", sender);
      }
    }
    listeners.missed(sender, gap.cause());
  }

  /**
   * Handles a sender's message that it dropped events during its start, before it could send any.
   */
  void droppedAtStart(String sender) {
    losses.warn(
        "Cluster events of {} were dropped, because it published more during its start than it"
            + " could keep; its log has the remedy",
        sender);
    dropped(sender);
  }

  /**
   * Notifies the listeners of dropped events, subject to the rate limit. The caller logs the loss.
   */
  void dropped(String sender) {
    if (resting.replace(sender, true) == null) {
      resting.put(sender, false);
      listeners.missed(sender, Gap.Cause.DROPPED);
      channel.schedule(PAUSE, () -> endRest(sender));
    }
  }

  /**
   * Resets the rate limit after a restart, since a stopping node drops the timers that reset it.
   */
  void restarted() {
    resting.clear();
  }

  private void endRest(String sender) {
    if (Boolean.TRUE.equals(resting.remove(sender))) {
      dropped(sender);
    }
  }
}
