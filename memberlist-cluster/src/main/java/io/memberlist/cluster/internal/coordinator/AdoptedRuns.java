package io.memberlist.cluster.internal.coordinator;

import static io.memberlist.UntrustedText.escape;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes on due times from before this instance's scheduler began, so that they outlive the
 * instances that saw them. Only their names travel, so the application is asked for the work.
 */
final class AdoptedRuns {

  /** An application that is still starting does not know its jobs yet, so it is asked again. */
  private static final long ASK_AGAIN_NANOS = Duration.ofSeconds(1).toNanos();

  /** How long an application that has the job may take to supply the work. */
  private static final long PATIENCE_NANOS = Duration.ofSeconds(5).toNanos();

  /** The due times of a job that are new to this instance lie between these two. */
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

  /** Returns whether the application can run a due time that its scheduler has not reported. */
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

  /** Asks the application for the work, and returns false once there is no more hope of it. */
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
