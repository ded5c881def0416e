package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Claim;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The instances that can have one duty, in their order: the ready ones first, and among equals the
 * one that has been running longest. All instances are in line for the coordinator's role. For a
 * job, all are until they have said that they lack it.
 *
 * <p>Older versions tell of neither jobs nor readiness. While one is present, every line is
 * therefore that of the role, and in the order of the starts.
 */
final class Line {

  private final Candidates candidates;

  /** Null in the line for the role. */
  private final @Nullable String job;

  private volatile String schedule = "";

  Line(Candidates candidates, @Nullable String job) {
    this.candidates = candidates;
    this.job = job;
  }

  @Nullable String job() {
    return job;
  }

  String schedule() {
    return schedule;
  }

  void schedule(String current) {
    schedule = current;
  }

  /** Returns what a status says about this duty, or null if its sender lacks the job. */
  @Nullable Claim claimIn(Status status) {
    var claim = job == null ? null : status.claim(job);
    boolean byRole = job == null || status.profile() == null || candidates.hasOlderVersion();
    return claim == null && byRole ? status.claimOfRole() : claim;
  }

  Role roleOf(Peer peer) {
    if (peer.status == null) {
      return Role.WAITING;
    }
    var claim = claimIn(peer.status);
    return claim == null ? Role.RETIRED : claim.role();
  }

  /** Returns whether an instance that is not listed here says that it has the duty. */
  boolean isOccupiedByStranger() {
    return candidates.anyStranger(
        status -> {
          var claim = claimIn(status);
          return claim != null && claim.role().occupies();
        });
  }

  /** Returns whether this is the line for a job that some instance lacks. */
  boolean isLackedByAny() {
    var name = job;
    return name != null && candidates.any(peer -> peer.lacks(name));
  }

  boolean includes(Peer peer) {
    boolean mayHaveIt = job == null || peer.takesPart() || candidates.hasOlderVersion();
    return mayHaveIt && peer.start() >= 0 && roleOf(peer) != Role.RETIRED;
  }

  /** Returns whether the peer's place is before this instance's. */
  boolean isAhead(Peer peer) {
    return isReady(peer) == candidates.isReady() ? candidates.isOlder(peer) : isReady(peer);
  }

  /** A peer whose readiness is unknown or does not count is ranked like this instance. */
  private boolean isReady(Peer peer) {
    boolean local = candidates.isReady();
    return candidates.hasOlderVersion() ? local : peer.isReady(local);
  }

  /** Returns the first in line among the peers that match. */
  @Nullable Peer first(Predicate<Peer> filter) {
    return candidates.all().stream()
        .filter(filter)
        .min(
            Comparator.comparing((Peer peer) -> !isReady(peer))
                .thenComparingLong(Peer::start)
                .thenComparing(Peer::name))
        .orElse(null);
  }

  /** Returns whether the peer is in line, and not on its way out. */
  boolean isStaying(Peer peer) {
    return includes(peer) && roleOf(peer) != Role.DRAINING;
  }

  /** Returns whether a job is part of this duty. The role has those that no instance has added. */
  boolean covers(String name) {
    return job != null
        ? job.equals(name)
        : !candidates.any(peer -> peer.status != null && peer.status.claim(name) != null);
  }

  /** Returns whether the sender of a status has the job on this instance's schedule, if it says. */
  boolean hasSameSchedule(@Nullable Status status, String name) {
    if (status == null || status.profile() == null) {
      return true;
    }
    var claim = status.claim(name);
    return Objects.equals(claim == null ? null : claim.schedule(), job == null ? null : schedule);
  }
}
