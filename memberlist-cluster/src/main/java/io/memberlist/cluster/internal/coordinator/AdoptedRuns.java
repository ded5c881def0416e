package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.internal.UntrustedText.escape;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Waiting;
import io.memberlist.cluster.internal.handoff.NoThreadException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets this instance take over (adopt) scheduled runs that were due before its own scheduler
 * started, so that they are not lost when the instances that saw them stop. A peer sends only the
 * job name and the scheduled time, so the application is asked for the code to run.
 */
final class AdoptedRuns {

  /**
   * How often to ask the application again for the code of a scheduled run that was taken over from
   * a peer. An application that is still starting does not know its jobs yet.
   */
  private static final long ASK_AGAIN_NANOS = Duration.ofSeconds(1).toNanos();

  /**
   * How long to wait for the application to supply the code of a scheduled run that was taken over
   * from a peer. The timeout starts only once the local scheduler has reported any run of that job.
   */
  private static final long PATIENCE_NANOS = Duration.ofSeconds(5).toNanos();

  /**
   * The range of scheduled times for which this instance may take over a job's pending runs from
   * peers: after the last run that it skipped, and before the first that its own scheduler
   * reported.
   */
  private static final class Unseen {
    long lastSkipped = Long.MIN_VALUE;
    long firstSeen = Long.MAX_VALUE;
  }

  private final Channel channel;
  private final @Nullable BiConsumer<String, Instant> application;
  private final Map<String, Unseen> jobs = new LinkedHashMap<>();

  AdoptedRuns(Channel channel, @Nullable BiConsumer<String, Instant> application) {
    this.channel = channel;
    this.application = application;
  }

  /**
   * Returns whether this instance can take over pending runs from peers. That needs the
   * application's callback, which supplies the code for a run that the local scheduler never fired.
   */
  boolean isPossible() {
    return application != null;
  }

  void seen(DueTime time) {
    var unseen = of(time.job);
    unseen.firstSeen = Math.min(unseen.firstSeen, time.due);
  }

  void skipped(DueTime time) {
    var unseen = of(time.job);
    unseen.lastSkipped = Math.max(unseen.lastSkipped, time.due);
  }

  boolean accepts(Waiting time) {
    var unseen = of(time.job());
    return isPossible() && time.due() > unseen.lastSkipped && time.due() < unseen.firstSeen;
  }

  private Unseen of(String job) {
    if (!jobs.containsKey(job) && jobs.size() >= RunHistory.MOST_JOBS) {
      jobs.remove(jobs.keySet().iterator().next());
    }
    return jobs.computeIfAbsent(job, name -> new Unseen());
  }

  /**
   * Asks the application, at most once a second, for the code of a run that was taken over from a
   * peer. Returns false if the run should be skipped: the application has no callback for this, the
   * callback threw, or the code has not arrived in time.
   */
  boolean askFor(DueTime time) {
    if (application == null) {
      return false;
    }
    long now = channel.nanoTime();
    boolean scheduledHere = of(time.job).firstSeen != Long.MAX_VALUE;
    boolean first = time.state == DueTime.State.WAITING;
    if (first || !scheduledHere) {
      time.expectedSince = now;
    }
    if (first || now - time.askedAt >= ASK_AGAIN_NANOS) {
      time.state = DueTime.State.ASKED_FOR;
      time.askedAt = now;
      try {
        application.accept(time.job, Instant.ofEpochMilli(time.due));
      } catch (NoThreadException e) {
        Election.LOG.warn(
            "Could not yet ask the application to make up for {}: {}",
            escape(time.job),
            e.getMessage());
      } catch (RuntimeException e) {
        Election.LOG.warn("Could not ask the application to make up for {}", escape(time.job), e);
        return false;
      }
    }
    return now - time.expectedSince < PATIENCE_NANOS;
  }

  void clear() {
    jobs.clear();
  }
}
