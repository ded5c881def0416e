package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.internal.UntrustedText.escape;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Unfinished;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells whether a run of a job is open that the job's scheduler knows nothing of, so that no other
 * run may start. That is an on-demand run on this instance, or an unfinished run: one that was
 * still going when a stopping instance had to give its job up. Nobody can report the end of an
 * unfinished run, so it counts as open for a fixed time. Thread-safe.
 */
final class OpenRuns {

  /**
   * How long an unfinished job is held back. This matches how long Spring waits by default for a
   * running job before it closes the application.
   */
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final Channel channel;
  private final Candidates candidates;

  /**
   * For each job that a stopping instance left running, the local monotonic time before which it
   * must not start again. The time may be in the past.
   */
  private final Map<String, Long> ends = new HashMap<>();

  private final Set<String> onDemand = new HashSet<>();

  OpenRuns(Channel channel, Candidates candidates) {
    this.channel = channel;
    this.candidates = candidates;
  }

  /**
   * Forgets, when the node starts, which jobs are blocked because a stopping instance left them
   * running. Peers report the blocks that still apply when they answer a status request.
   */
  synchronized void reset() {
    ends.clear();
  }

  /** Tells the others that this instance gives up a job that is still running. */
  void givenUp(String job) {
    var run = new Unfinished(job, WAIT.toNanos());
    heard(run);
    candidates.tell(run);
  }

  /**
   * Blocks a job that a stopping instance left running, for the wait given in {@code run}. Does
   * nothing if the job is already blocked, so that peers repeating the same message cannot extend
   * the wait.
   */
  synchronized void heard(Unfinished run) {
    if (ends.size() >= RunHistory.MOST_JOBS) {
      ends.keySet().removeIf(job -> !isUnfinished(job));
    }
    if (!isUnfinished(run.job()) && ends.size() < RunHistory.MOST_JOBS) {
      long wait = Math.max(0, Math.min(run.waitNanos(), WAIT.toNanos()));
      ends.put(run.job(), channel.nanoTime() + wait);
      Election.LOG.info(
          "{} may still be running on an instance that stops, so no instance starts it for {} s",
          escape(run.job()),
          Math.round(wait / 1e9));
    }
  }

  /**
   * Returns the jobs that must not start yet because a stopping instance left them running, each
   * with its remaining wait. The caller forwards them to a peer that may not know of them.
   */
  synchronized List<Unfinished> unfinished() {
    return ends.keySet().stream()
        .map(job -> new Unfinished(job, -nanosSinceWait(job)))
        .filter(run -> run.waitNanos() > 0)
        .toList();
  }

  synchronized void beganOnDemand(String job) {
    onDemand.add(job);
  }

  synchronized void endedOnDemand(String job) {
    onDemand.remove(job);
  }

  synchronized boolean isOpen(String job) {
    return onDemand.contains(job) || isUnfinished(job);
  }

  boolean isUnfinished(String job) {
    return nanosSinceWait(job) < 0;
  }

  /**
   * Returns the nanoseconds since the job was unblocked: negative while it is blocked, and {@code
   * Long.MAX_VALUE} if no block is recorded. A job is blocked for a while when a stopping instance
   * leaves it running.
   */
  synchronized long nanosSinceWait(String job) {
    var end = ends.get(job);
    return end == null ? Long.MAX_VALUE : channel.nanoTime() - end;
  }
}
