package io.memberlist.cluster.internal.request;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/** Counts the bytes that one member has yet to confirm or answer. {@link Outbox} guards it. */
final class Window {

  /** A probe, with the bytes that were sent between the one before and itself. */
  private record Probe(long id, long bytes, long sentAt) {}

  private final ArrayDeque<Probe> probes = new ArrayDeque<>();
  private final Map<Long, Integer> questions = new HashMap<>();
  private long unprobed;
  private long unconfirmed;
  private long unanswered;

  /** Counts a message, and returns the bytes that were sent since the last probe. */
  long sent(int bytes) {
    unprobed += bytes;
    return unprobed;
  }

  void probed(long id, long now) {
    probes.add(new Probe(id, unprobed, now));
    unconfirmed += unprobed;
    unprobed = 0;
  }

  /** Confirms all up to the probe of that ID. Returns false if there is no such probe. */
  boolean confirm(long id) {
    if (probes.stream().noneMatch(probe -> probe.id == id)) {
      return false;
    }
    Probe oldest;
    do {
      oldest = probes.remove();
      unconfirmed -= oldest.bytes;
    } while (oldest.id != id);
    return true;
  }

  /** Stops counting what was sent before that time. */
  void forgetBefore(long time) {
    while (!probes.isEmpty() && probes.element().sentAt < time) {
      unconfirmed -= probes.remove().bytes;
    }
  }

  void asked(long id, int bytes) {
    questions.put(id, bytes);
    unanswered += bytes;
  }

  void answered(long id) {
    var bytes = questions.remove(id);
    unanswered -= bytes == null ? 0 : bytes;
  }

  long unconfirmed() {
    return unconfirmed;
  }

  long unanswered() {
    return unanswered;
  }
}
