package io.memberlist.cluster.internal.coordinator;

import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Answer;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets this instance run a due time in place of the coordinator, which has not announced it and may
 * never call {@code runOnce} for that job.
 *
 * <p>The request is an announcement that goes to one instance only, the arbiter. Like any instance,
 * that one confirms the first announcement of a due time and records it. So it grants one run, and
 * does not run the due time itself if it calls late.
 *
 * <p>It does not ask while an earlier call of its own waits or runs elsewhere, because the
 * coordinator makes its next call only when that work has ended.
 */
final class StandIn {

  /** The shortest wait for the coordinator, and the pause before a request is repeated. */
  private static final long LEAST_WAIT_NANOS = Duration.ofSeconds(1).toNanos();

  /** How much longer to wait for each instance ahead, so that the first caller in line wins. */
  private static final long STEP_NANOS = Duration.ofMillis(500).toNanos();

  final OwnCalls calls;

  private final Shared shared;
  private final Candidates candidates;
  private final Line line;
  private @Nullable Peer holder;
  private long coordinatorSince;

  StandIn(Shared shared, Line line, PendingRuns pendingRuns) {
    this.shared = shared;
    this.candidates = shared.candidates();
    this.line = line;
    calls = new OwnCalls(pendingRuns, this::mayStandInFor, this::runsElsewhere);
  }

  /** Gives a new coordinator the whole wait, because it may have a backlog to begin with. */
  void coordinatorChanged(@Nullable Peer coordinator) {
    holder = coordinator;
    coordinatorSince = shared.channel().nanoTime();
  }

  /** Asks for the first due time of a job that this instance can run, once it has waited enough. */
  void ask(Deque<DueTime> queue, Peer coordinator) {
    var time = queue.stream().filter(this::mayStandInFor).findFirst().orElse(null);
    if (time == null || time.granted || waitsForEarlierCall(time, queue)) {
      return;
    }
    if (hasWaited(time, coordinator) && !awaitsAnswer(time) && knowsItIsFree(time, coordinator)) {
      request(time, queue, coordinator);
    }
  }

  private boolean awaitsAnswer(DueTime time) {
    return time.request != null && shared.channel().nanoTime() - time.askedAt < LEAST_WAIT_NANOS;
  }

  /** Returns whether no run of the job is open elsewhere, and this instance would know of one. */
  private boolean knowsItIsFree(DueTime time, Peer coordinator) {
    return openElsewhere(time.job) == null
        && !shared.clocks().differs(coordinator)
        && !candidates.awaitsFirstWord();
  }

  private void request(DueTime time, Deque<DueTime> queue, Peer coordinator) {
    var arbiter = arbiter(coordinator);
    if (arbiter == null) {
      grant(queue, time);
      return;
    }
    time.request = new Run(time.job, time.due, candidates.startId(), false);
    time.askedAt = shared.channel().nanoTime();
    candidates.tell(List.of(arbiter.name()), time.request);
  }

  private boolean mayStandInFor(DueTime time) {
    // A scheduler leaves out what falls due during its own run, so nobody has to run those.
    return time.later != null
        && !time.cutOff
        && !(time.overlapped && coordinatorCalls(time.job))
        && !shared.blindPeriods().covers(time)
        && line.covers(time.job);
  }

  private boolean coordinatorCalls(String job) {
    return holder != null && announcerOfLatest(job) == holder;
  }

  /**
   * Returns whether an earlier call holds a due time back. While that call runs, the waiting ones
   * do not age: they do not become late, and the coordinator gets the whole wait for its next call.
   */
  private boolean waitsForEarlierCall(DueTime time, Deque<DueTime> queue) {
    var earlier = calls.before(time);
    if (earlier != null && runsElsewhere(earlier)) {
      long now = shared.channel().nanoTime();
      queue.stream()
          .filter(each -> !shared.blindPeriods().covers(each))
          .forEach(each -> each.since = now);
    }
    return earlier != null;
  }

  private boolean runsElsewhere(DueTime call) {
    var run = shared.history().latest(call.job);
    return run != null && run.due() == call.due && openElsewhere(call.job) != null;
  }

  /** A coordinator that made the job's latest run is probably just busy, and gets much longer. */
  private boolean hasWaited(DueTime time, Peer coordinator) {
    var settings = shared.settings();
    long now = shared.channel().nanoTime();
    long ahead =
        candidates.all().stream()
            .filter(peer -> peer != coordinator && takesPart(peer) && line.isAhead(peer))
            .count();
    long wait = coordinatorCalls(time.job) ? settings.latenessNanos() : settings.settleNanos();
    long free =
        Math.min(now - time.since, now - coordinatorSince) - Math.max(wait, LEAST_WAIT_NANOS);
    var heardAt = time.otherRunHeardAt;
    return Math.min(free, heardAt == null ? free : now - heardAt) >= ahead * STEP_NANOS;
  }

  /**
   * Returns the coordinator, or, if that one is idle, the first in line that takes part. Returns
   * null if that is this instance.
   */
  private @Nullable Peer arbiter(Peer coordinator) {
    return coordinator.takesPart()
        ? coordinator
        : line.first(peer -> takesPart(peer) && line.isAhead(peer));
  }

  private boolean takesPart(Peer peer) {
    return peer.takesPart() && line.includes(peer);
  }

  /** Handles an answer to a request. Only that of the present arbiter counts. */
  void answered(String sender, Answer answer, Deque<DueTime> queue, Peer coordinator) {
    var arbiter = arbiter(coordinator);
    var time =
        queue.stream()
            .filter(each -> !each.granted && answer.run().equals(each.request))
            .findFirst()
            .orElse(null);
    if (time == null || arbiter == null || !arbiter.name().equals(sender)) {
      return;
    }
    if (answer.confirmed()) {
      grant(queue, time);
    } else {
      queue.remove(time);
    }
  }

  private static void grant(Deque<DueTime> queue, DueTime time) {
    time.granted = true;
    queue.removeIf(each -> each.due < time.due);
  }

  /** Returns the other instance on which a due time of the job is running, or null. */
  @Nullable Peer openElsewhere(String job) {
    return shared.history().isRunning(job) ? announcerOfLatest(job) : null;
  }

  private @Nullable Peer announcerOfLatest(String job) {
    var run = shared.history().latest(job);
    return run == null
        ? null
        : line.first(peer -> peer.status != null && peer.status.startId() == run.startId());
  }
}
