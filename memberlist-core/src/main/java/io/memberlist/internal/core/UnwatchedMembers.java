package io.memberlist.internal.core;

import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.metrics.Metric;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * The neighbours that this node does not watch for a crash at present, and why. Each is tried again
 * after a delay, or as soon as its incarnation changes, since it may have been restarted. The log
 * says when watching stops and resumes, and a gauge counts these members.
 */
final class UnwatchedMembers {

  /** Why a member is not watched. The delay until the next try doubles up to its limit. */
  enum Reason {
    UNSUPPORTED(
        Metric.MEMBERS_UNWATCHED_UNSUPPORTED,
        "it does not keep connections open, as Go programs do not",
        Duration.ofMinutes(10),
        Duration.ofMinutes(10)),
    UNREACHABLE(
        Metric.MEMBERS_UNWATCHED_UNREACHABLE,
        "a connection to it cannot be opened, or was reset",
        Duration.ofSeconds(2),
        Duration.ofMinutes(1)),
    PROXIED(
        Metric.MEMBERS_UNWATCHED_PROXIED,
        "its connection was closed while it kept running, perhaps by a proxy",
        Duration.ofMinutes(5),
        Duration.ofMinutes(5));

    private final Metric gauge;
    private final String text;
    private final long firstDelayNanos;
    private final long maxDelayNanos;

    Reason(Metric gauge, String text, Duration firstDelay, Duration maxDelay) {
      this.gauge = gauge;
      this.text = text;
      firstDelayNanos = firstDelay.toNanos();
      maxDelayNanos = maxDelay.toNanos();
    }
  }

  private record Entry(Reason reason, int incarnation, long delayNanos, long retryAt) {}

  private final Output output;
  private final Map<MemberRecord, Entry> entries = new HashMap<>();

  UnwatchedMembers(Output output) {
    this.output = output;
  }

  void add(MemberRecord member, Reason reason, long now) {
    var before = entries.get(member);
    boolean again = before != null && before.reason == reason;
    long delay =
        before != null && again
            ? Math.min(2 * before.delayNanos, reason.maxDelayNanos)
            : reason.firstDelayNanos;
    entries.put(member, new Entry(reason, member.incarnation(), delay, now + delay));
    if (!again) {
      log("Not watching " + member.name() + " for a crash for now: " + reason.text);
      updateGauges();
    }
  }

  /** Whether the member must not be tried yet. */
  boolean isWaiting(MemberRecord member, long now) {
    var entry = entries.get(member);
    return entry != null && entry.incarnation == member.incarnation() && entry.retryAt - now > 0;
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  boolean containsAny(Collection<MemberRecord> members) {
    return members.stream().anyMatch(entries::containsKey);
  }

  /** Marks the member as watched again, after a new connection to it has been opened. */
  void watchedAgain(MemberRecord member) {
    if (entries.remove(member) != null) {
      log("Watching " + member.name() + " for a crash again");
      updateGauges();
    }
  }

  /** Forgets the members that are no longer among this node's neighbours. */
  void retainAll(Collection<MemberRecord> neighbours) {
    if (!entries.isEmpty() && entries.keySet().retainAll(neighbours)) {
      updateGauges();
    }
  }

  private void updateGauges() {
    for (var reason : Reason.values()) {
      output.gauge(reason.gauge, entries.values().stream().filter(e -> e.reason == reason).count());
    }
  }

  private void log(String text) {
    output.log(new LogEvent(Level.INFO, "probe", text));
  }
}
