package io.memberlist.spring.internal.cache;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.internal.ApplicationInstances;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Recognises an instance whose last evictions nobody can report: it has ended while this node was
 * out of touch, and no other instance with the same caches was there. Times are nanoseconds of the
 * node's clock. Not thread-safe.
 */
final class UnheardEnds {

  /** A node may hear of a change before it finds out that it has been out of touch. */
  private static final long FIND_OUT_NANOS = Duration.ofSeconds(1).toNanos();

  /** When this node first and last noticed that it had been out of touch, close to each other. */
  private record Absence(long first, long last) {}

  private final Memberlist node;
  private final long catchUpNanos;
  private Map<String, Long> knownSince = new HashMap<>();
  private final Map<String, Long> leftAt = new HashMap<>();
  private @Nullable Absence absence;

  /** Takes how long after an absence this node may still learn what happened during it. */
  UnheardEnds(Memberlist node, Duration catchUp) {
    this.node = node;
    this.catchUpNanos = catchUp.toNanos();
  }

  void started(long now) {
    knownSince.clear();
    leftAt.clear();
    absence = null;
    membersChanged(now);
  }

  void membersChanged(long now) {
    var known = new HashMap<String, Long>();
    node.members().forEach(m -> known.put(m.name(), knownSince.getOrDefault(m.name(), now)));
    // One that this node has declared dead may be running on the other side of a cut.
    node.missing().forEach(m -> known.put(m.name(), knownSince.getOrDefault(m.name(), now)));
    knownSince.keySet().stream()
        .filter(name -> !known.containsKey(name))
        .forEach(name -> leftAt.put(name, now));
    leftAt.values().removeIf(at -> now - at > catchUpNanos);
    knownSince = known;
  }

  /** Notes that the process behind a name has ended, so that its successor is no witness. */
  void ended(String member, long now) {
    knownSince.computeIfPresent(member, (name, since) -> now);
  }

  void outOfTouch(long now) {
    var previous = absenceAround(now);
    absence = new Absence(previous == null ? now : previous.first, now);
  }

  boolean wasAbsentAround(long time) {
    return absenceAround(time) != null;
  }

  private @Nullable Absence absenceAround(long time) {
    return absence != null && time - absence.last <= catchUpNanos ? absence : null;
  }

  /** Returns whether a member that has never been heard evicting can have caches at all. */
  boolean mayHaveCaches(Node member) {
    return ApplicationInstances.isNamed(member) || isLikeLocal(member);
  }

  /**
   * Returns whether the end of a member, which the channel has reported as a gap, went unheard. A
   * leave is a gap only if something was in the way, but a failure or a restart may be one without
   * that.
   *
   * @param missedAt when this node first missed the member
   */
  boolean isUnheard(Node member, long missedAt) {
    var recent = absenceAround(missedAt);
    if (member.state() != NodeState.LEFT && recent == null) {
      return false;
    }
    long presentBy =
        recent == null
            ? leftAt.getOrDefault(member.name(), missedAt)
            : recent.first - FIND_OUT_NANOS;
    return node.members().stream()
        .filter(m -> !m.name().equals(member.name()) && !m.name().equals(node.config().name()))
        .filter(m -> knownSince.getOrDefault(m.name(), missedAt) - presentBy <= 0)
        .noneMatch(m -> ApplicationInstances.haveSameCaches(m, member) || isLikeLocal(m));
  }

  boolean isLikeLocal(Node member) {
    return node.node(node.config().name())
        .filter(m -> ApplicationInstances.haveSameCaches(m, member))
        .isPresent();
  }
}
