package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * The methods whose calls this instance leaves to the coordinator. While the coordinator is known
 * to lack one, that method is a job, and so runs on the first in line among those that have it.
 */
final class GuardedMethods {

  private static final String SCHEDULE = "on call";

  private static final class Method {
    final boolean mayBecomeJob;

    /** When it was added, or null if that was before the node started. */
    final @Nullable Long addedAt;

    volatile boolean lacked;

    /** Whether a peer has ever had it as a job. */
    volatile boolean seenOnPeer;

    Method(boolean mayBecomeJob, @Nullable Long addedAt) {
      this.mayBecomeJob = mayBecomeJob;
      this.addedAt = addedAt;
    }
  }

  private final Shared shared;
  private final Duties duties;
  private final Map<String, Method> methods = new ConcurrentSkipListMap<>();

  GuardedMethods(Shared shared, Duties duties) {
    this.shared = shared;
    this.duties = duties;
  }

  /** May be called from any thread. */
  void add(String name, boolean mayBecomeJob) {
    var channel = shared.channel();
    Long now = channel.isRunning() ? channel.nanoTime() : null;
    methods.putIfAbsent(name, new Method(mayBecomeJob, now));
  }

  /** Returns the duty whose holder makes a call. May be called from any thread. */
  Duty dutyOf(String name) {
    var method = methods.get(name);
    return method != null && method.lacked ? duties.of(name) : duties.role();
  }

  void heard(Status status) {
    methods.forEach((name, method) -> method.seenOnPeer |= status.claim(name) != null);
  }

  /** Returns whether a peer has had the method as a job. May be called from any thread. */
  boolean wasSeenOnPeer(String name) {
    var method = methods.get(name);
    return method != null && method.seenOnPeer;
  }

  int count() {
    return methods.size();
  }

  /** Returns the names that a status does not already have among its jobs. */
  List<String> otherThanJobs() {
    return methods.keySet().stream().filter(name -> duties.added(name) == null).toList();
  }

  /** Follows the coordinator. While there is none, each method stays where it was. */
  void update(long now) {
    var coordinator = duties.role().holder();
    if (coordinator == null && duties.role().role() != Role.HOLDING) {
      return;
    }
    methods.forEach((name, method) -> {
      // The call that has created a lazy bean here may be creating it on the coordinator too.
      boolean settled =
          method.addedAt == null || now - method.addedAt >= shared.settings().settleNanos();
      boolean lacked = settled && coordinator != null && coordinator.lacksMethod(name);
      if (lacked != method.lacked) {
        move(name, method, lacked);
      }
    });
  }

  private void move(String name, Method method, boolean lacked) {
    var job = duties.added(name);
    if (job != null && job.line.schedule().equals(SCHEDULE)) {
      job.removed(!lacked);
    } else if (job == null && method.mayBecomeJob && duties.hasRoom()) {
      duties.add(name, SCHEDULE);
    }
    method.lacked = lacked;
  }
}
