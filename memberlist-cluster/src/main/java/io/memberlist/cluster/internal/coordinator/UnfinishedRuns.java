package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.UntrustedText.escape;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Unfinished;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The jobs that were still running when a stopping instance had to give them up. Nobody can report
 * their end, so no instance starts them for a fixed time. Thread-safe.
 */
final class UnfinishedRuns {

  /** How long Spring waits by default for a running job before it closes the application. */
  private static final Duration WAIT = Duration.ofSeconds(30);

  private final Channel channel;
  private final Candidates candidates;

  /** When the latest wait of each job ends or has ended, on the node's clock. */
  private final Map<String, Long> ends = new HashMap<>();

  UnfinishedRuns(Channel channel, Candidates candidates) {
    this.channel = channel;
    this.candidates = candidates;
  }

  /** Begins anew, at a start of the node. The others tell it of the waits that still last. */
  synchronized void reset() {
    ends.clear();
  }

  /** Tells the others that this instance gives up a job that is still running. */
  void givenUp(String job) {
    var run = new Unfinished(job, WAIT.toNanos());
    heard(run);
    candidates.tell(run);
  }

  /** A wait that is passed from one instance to the next must not grow, so the first word holds. */
  synchronized void heard(Unfinished run) {
    if (ends.size() >= RunHistory.MOST_JOBS) {
      ends.keySet().removeIf(job -> !holdsBack(job));
    }
    if (!holdsBack(run.job()) && ends.size() < RunHistory.MOST_JOBS) {
      long wait = Math.max(0, Math.min(run.waitNanos(), WAIT.toNanos()));
      ends.put(run.job(), channel.nanoTime() + wait);
      Election.LOG.info(
          "{} may still be running on an instance that stops, so no instance starts it for {} s",
          escape(run.job()),
          Math.round(wait / 1e9));
    }
  }

  /** Returns the waits that are not over, for an instance that may not have heard of them. */
  synchronized List<Unfinished> all() {
    return ends.keySet().stream()
        .map(job -> new Unfinished(job, -nanosSinceWait(job)))
        .filter(run -> run.waitNanos() > 0)
        .toList();
  }

  boolean holdsBack(String job) {
    return nanosSinceWait(job) < 0;
  }

  /** Returns for how long a job's wait has been over; negative until it is. */
  synchronized long nanosSinceWait(String job) {
    var end = ends.get(job);
    return end == null ? Long.MAX_VALUE : channel.nanoTime() - end;
  }
}
