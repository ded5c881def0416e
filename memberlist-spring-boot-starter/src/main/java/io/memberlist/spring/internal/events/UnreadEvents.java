package io.memberlist.spring.internal.events;

import io.memberlist.channel.Channel;
import io.memberlist.channel.Gap;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells the listeners that a sender's events could not be read. A listener reloads at each such
 * gap, so the first is reported at once, and later ones at most once a second.
 */
final class UnreadEvents {

  private static final Duration BETWEEN_GAPS = Duration.ofSeconds(1);

  private final Channel channel;
  private final EventListeners listeners;

  /** The senders that have just had a gap, each with whether another is yet to be reported. */
  private final Map<String, Boolean> resting = new ConcurrentHashMap<>();

  UnreadEvents(Channel channel, EventListeners listeners) {
    this.channel = channel;
    this.listeners = listeners;
  }

  void add(String sender) {
    if (resting.replace(sender, true) == null) {
      resting.put(sender, false);
      listeners.missed(sender, Gap.Cause.DROPPED);
      channel.schedule(BETWEEN_GAPS, () -> endRest(sender));
    }
  }

  private void endRest(String sender) {
    if (Boolean.TRUE.equals(resting.remove(sender))) {
      add(sender);
    }
  }

  /** Forgets the senders, because a node that stops drops its timers. */
  void clear() {
    resting.clear();
  }
}
