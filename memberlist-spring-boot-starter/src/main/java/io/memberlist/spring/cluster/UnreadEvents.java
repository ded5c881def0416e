package io.memberlist.spring.cluster;

import io.memberlist.channel.Gap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/**
 * Tells the listeners that a sender's events could not be read. A listener reloads at each such
 * gap, so a burst causes only two: one at its first event, and one after its last.
 */
final class UnreadEvents {

  private final Executor lane;
  private final EventListeners listeners;

  /** The senders that are in a burst, each with whether it has an event yet to be reported. */
  private final Map<String, Boolean> bursts = new ConcurrentHashMap<>();

  /**
   * Creates an instance.
   *
   * @param lane runs a task after the events that have already arrived
   */
  UnreadEvents(Executor lane, EventListeners listeners) {
    this.lane = lane;
    this.listeners = listeners;
  }

  void add(String sender) {
    if (bursts.replace(sender, true) == null) {
      bursts.put(sender, false);
      listeners.missed(sender, Gap.Cause.DROPPED);
      lane.execute(() -> endBurst(sender));
    }
  }

  private void endBurst(String sender) {
    if (Boolean.TRUE.equals(bursts.remove(sender))) {
      listeners.missed(sender, Gap.Cause.DROPPED);
    }
  }

  /** Forgets the bursts, whose ends a node that stops has dropped with its other tasks. */
  void clear() {
    bursts.clear();
  }
}
