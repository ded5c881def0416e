package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.internal.UntrustedText.escape;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Unfinished;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Holds back a job that is still running on an instance which has given up its duty. Thread-safe.
 *
 * <ol>
 *   <li>That instance sends the others a notice, and renews it every second.
 *   <li>A notice holds the job back for 30 s, so a short pause of the sender does no harm, and its
 *       death does not block the job for good.
 *   <li>When the run has ended, the instance reports the end, and then withdraws the notice.
 *   <li>Once the application may interrupt its runs, their ends are no longer reported. The notice
 *       is still renewed and withdrawn, so such a run counts as interrupted, but is not overlapped.
 * </ol>
 */
final class UnfinishedRuns {

  /** How long a notice lasts. An instance that ignores renewals waits only for the first. */
  private static final long NOTICE_NANOS = Duration.ofSeconds(30).toNanos();

  private static final long RENEWAL_NANOS = Duration.ofSeconds(1).toNanos();

  private final Channel channel;
  private final Candidates candidates;

  /** When the notice of each job expires or was withdrawn. The time may be in the past. */
  private final Map<String, Long> expiries = new HashMap<>();

  /** The jobs whose notices this instance renews. */
  private final Set<String> own = new TreeSet<>();

  private volatile boolean interrupted;

  UnfinishedRuns(Channel channel, Candidates candidates) {
    this.channel = channel;
    this.candidates = candidates;
  }

  /** Forgets the notices when the node starts. Peers repeat theirs when they answer a status. */
  synchronized void reset() {
    expiries.clear();
  }

  /** Tells the others that a job which this instance has given up is still running here. */
  synchronized void add(String job) {
    if (own.add(job)) {
      announce(job, NOTICE_NANOS);
    }
  }

  /** Returns the jobs that this instance holds back for runs of its own. */
  synchronized List<String> own() {
    return List.copyOf(own);
  }

  /** Renews the notices that are a second old. */
  synchronized void renew() {
    own.stream()
        .filter(job -> nanosSinceHold(job) >= RENEWAL_NANOS - NOTICE_NANOS)
        .forEach(job -> announce(job, NOTICE_NANOS));
  }

  /** Withdraws the notice of a job whose run has ended here. */
  synchronized void withdraw(String job) {
    if (own.remove(job)) {
      announce(job, 0);
    }
  }

  private void announce(String job, long nanos) {
    var notice = new Unfinished(job, nanos);
    heard(notice);
    candidates.tell(notice);
  }

  /** Makes every run that has not ended by now count as interrupted. */
  void interrupt() {
    interrupted = true;
  }

  /** Returns whether the end of a run on this instance is kept from the others. */
  boolean areInterrupted() {
    return interrupted;
  }

  /**
   * Follows a notice. A wait of zero withdraws it. Any other never shortens the hold, because a
   * peer may be repeating an older notice.
   */
  synchronized void heard(Unfinished notice) {
    var job = notice.job();
    long wait = Math.clamp(notice.waitNanos(), 0, NOTICE_NANOS);
    if (holdsBack(job)) {
      if (wait == 0 || wait > -nanosSinceHold(job)) {
        expiries.put(job, channel.nanoTime() + wait);
      }
    } else if (wait > 0 && makeRoom()) {
      expiries.put(job, channel.nanoTime() + wait);
      Election.LOG.info(
          "{} may still be running on an instance that stops, so its next run waits for that",
          escape(job));
    }
  }

  private boolean makeRoom() {
    if (expiries.size() >= RunHistory.MOST_JOBS) {
      expiries.keySet().removeIf(job -> !holdsBack(job));
    }
    return expiries.size() < RunHistory.MOST_JOBS;
  }

  /** Returns the notices in force with their remaining waits, for a peer that may lack them. */
  synchronized List<Unfinished> notices() {
    return expiries.keySet().stream()
        .map(job -> new Unfinished(job, -nanosSinceHold(job)))
        .filter(notice -> notice.waitNanos() > 0)
        .toList();
  }

  boolean holdsBack(String job) {
    return nanosSinceHold(job) < 0;
  }

  /**
   * Returns how long ago the job was last held back: negative while it is, and {@code
   * Long.MAX_VALUE} if it never was.
   */
  synchronized long nanosSinceHold(String job) {
    var expiry = expiries.get(job);
    return expiry == null ? Long.MAX_VALUE : channel.nanoTime() - expiry;
  }
}
