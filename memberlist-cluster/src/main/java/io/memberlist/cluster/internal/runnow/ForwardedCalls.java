package io.memberlist.cluster.internal.runnow;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.Job;
import io.memberlist.cluster.RunNowException;
import io.memberlist.cluster.RunNowException.Reason;
import io.memberlist.cluster.internal.coordinator.Election;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Takes the direct calls of a job to the instance that runs it, as runs on demand, once that
 * instance is known and the job is idle. Calls that wait together become one request, and any run
 * that has begun since the latest of them answers it. Thread-safe.
 */
final class ForwardedCalls {

  private static final Duration PAUSE = Duration.ofMillis(200);

  private static final class Calls {
    final String job;
    final Runnable unscheduled;

    /** Whether there is a call that no request has been sent for. */
    boolean waiting;

    /** When the latest call was made. */
    long calledAt;

    boolean sent;
    @Nullable Long waitingSince;

    Calls(String job, Runnable unscheduled) {
      this.job = job;
      this.unscheduled = unscheduled;
    }
  }

  private final Channel channel;
  private final Election election;
  private final BiFunction<String, Long, CompletableFuture<Job.Run>> request;
  private final Map<String, Calls> jobs = new LinkedHashMap<>();
  private boolean stopped;

  ForwardedCalls(
      Channel channel,
      Election election,
      BiFunction<String, Long, CompletableFuture<Job.Run>> request) {
    this.channel = channel;
    this.election = election;
    this.request = request;
  }

  synchronized void add(String job, Runnable unscheduled) {
    if (stopped) {
      election.skipCallAtStop(job);
      return;
    }
    var calls = jobs.computeIfAbsent(job, name -> new Calls(name, unscheduled));
    calls.calledAt = channel.nanoTime();
    if (!calls.waiting) {
      calls.waiting = true;
      channel.execute(() -> attempt(calls));
    }
  }

  /** Takes up the calls that were made before the node started. */
  synchronized void started() {
    stopped = false;
    List.copyOf(jobs.values()).forEach(this::attempt);
  }

  private synchronized void attempt(Calls calls) {
    if (jobs.get(calls.job) != calls || calls.sent) {
      return;
    }
    long now = channel.nanoTime();
    long since = calls.waitingSince == null ? now : calls.waitingSince;
    calls.waitingSince = since;
    var job = election.job(calls.job).job();
    if (election.isUnscheduled(calls.job)) {
      jobs.remove(calls.job);
      runOnCaller(calls);
    } else if (now - since > election.maxLatenessNanos()) {
      jobs.remove(calls.job);
      election.skipCall(calls.job, "no instance took the job in time");
    } else if (job.instance() == null || job.schedule() == null) {
      channel.schedule(PAUSE, () -> attempt(calls));
    } else {
      calls.waiting = false;
      calls.sent = true;
      var unused =
          request
              .apply(calls.job, calls.calledAt)
              .whenComplete((run, failure) -> channel.execute(() -> answered(calls, failure)));
    }
  }

  private void runOnCaller(Calls calls) {
    try {
      calls.unscheduled.run();
    } catch (RuntimeException e) {
      election.skipCall(calls.job, "it could not be started: " + e);
    }
  }

  private synchronized void answered(Calls calls, @Nullable Throwable failure) {
    if (jobs.get(calls.job) != calls) {
      return;
    }
    calls.sent = false;
    var reason = failure instanceof RunNowException refusal ? refusal.reason() : null;
    if (reason == Reason.INSTANCE_GONE) {
      election.skipCall(calls.job, "its instance went away, so it may or may not have run");
    } else if (reason != null) {
      calls.waiting = true;
    }
    if (reason != Reason.NO_INSTANCE && reason != Reason.UNKNOWN_JOB) {
      calls.waitingSince = null; // The wait for another run is no lateness.
    }
    if (calls.waiting) {
      channel.schedule(PAUSE, () -> attempt(calls));
    } else {
      jobs.remove(calls.job);
    }
  }

  /** Returns whether there is a call that has not been sent. */
  synchronized boolean anyWaits() {
    return jobs.values().stream().anyMatch(calls -> calls.waiting);
  }

  /** Removes the waiting calls that no peer is known to have a job for, and returns their work. */
  synchronized List<Runnable> withdraw() {
    var stranded =
        jobs.values().stream()
            .filter(calls -> calls.waiting && !election.wasSeenOnPeer(calls.job))
            .toList();
    jobs.values().removeAll(stranded);
    return stranded.stream().map(calls -> calls.unscheduled).toList();
  }

  /** Reports the calls that have not been sent. */
  synchronized void stopping() {
    stopped = true;
    jobs.values().stream()
        .filter(calls -> calls.waiting)
        .forEach(calls -> election.skipCallAtStop(calls.job));
    jobs.clear();
  }
}
