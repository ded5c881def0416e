package io.memberlist.spring.internal.overview;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import io.memberlist.Problem.Code;
import io.memberlist.internal.UntrustedText;
import io.memberlist.spring.internal.overview.InstanceReport.Trouble;
import io.memberlist.spring.internal.overview.Reply.Outcome;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.spring.internal.status.JobStatus.Origin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides what counts as a problem for the live page, the endpoint and the command line. Each cause
 * counts once. Differing versions or settings do not count, nor does advice.
 */
final class Problems {

  /**
   * An instance counts as behind once a cluster event has waited this long for its listeners. Its
   * health report uses the same limit.
   */
  private static final Duration BEHIND = Duration.ofSeconds(10);

  private static final Duration LATE = Duration.ofSeconds(30);

  /**
   * How long a failed {@code runOnce} job counts as a problem. The job may never run again, so the
   * problem cannot wait for a success to clear it.
   */
  private static final Duration RUN_ONCE_FAILURE = Duration.ofDays(1);

  private static final int JOBS_IN_A_SENTENCE = 5;

  private static final Set<String> STUCK =
      Set.of(Code.CALLBACK_BLOCKED.name(), Code.PROTOCOL_STALLED.name());

  private static final Set<String> BACKLOG =
      Set.of(Code.FALLING_BEHIND.name(), Code.QUEUE_FILLING.name());

  /** Groups late jobs by instance and blocking job, so that each group is one problem. */
  private record Wait(@Nullable String instance, @Nullable String blockedBy) {}

  private final Instant now;
  private final Instant schedulerTime;
  private final List<Fields> found = new ArrayList<>();

  /**
   * Creates an empty list of problems. The two times can differ after the machine has slept, and in
   * a simulation.
   *
   * @param now the node's time, which is used for run timestamps
   * @param schedulerTime the system time, which is used for due times
   */
  Problems(Instant now, Instant schedulerTime) {
    this.now = now;
    this.schedulerTime = schedulerTime;
  }

  List<Map<String, Object>> toList() {
    return found.stream().map(Fields::toMap).toList();
  }

  /** Describes a member that has failed and has not been replaced. */
  static Trouble of(Failure failure) {
    return new Trouble(
        failure.instance() ? "INSTANCE_FAILED" : "MEMBER_FAILED",
        UntrustedText.escape(failure.name()) + " failed and has not been replaced",
        failure.time());
  }

  void addFailure(Failure failure) {
    var trouble = of(failure);
    add(trouble.code(), failure.name(), trouble.text());
  }

  void addJobs(List<JobStatus> jobs, String local) {
    var current = jobs.stream().filter(job -> job.origin() != Origin.REMOVED).toList();
    current.forEach(this::addLastRun);
    current.stream()
        .filter(job -> waited(job).compareTo(LATE) >= 0)
        .collect(
            groupingBy(
                job -> new Wait(job.instance(), job.blockedBy()),
                LinkedHashMap::new,
                Collectors.toList()))
        .forEach((wait, late) -> addLate(wait, late, local));
  }

  private void addLastRun(JobStatus job) {
    var run = job.lastRun();
    if (run == null || MergedJobs.succeeded(run)) {
      return;
    }
    var age = Duration.between(run.started(), now).minus(run.duration());
    if (job.origin() == Origin.RUN_ONCE && age.compareTo(RUN_ONCE_FAILURE) >= 0) {
      return;
    }
    var text =
        run.lost()
            ? "The last run of job %s was lost when %s failed".formatted(job.name(), run.instance())
            : "Job %s failed on %s with %s"
                .formatted(job.name(), run.instance(), run.exceptionType());
    add(run.lost() ? "JOB_LOST" : "JOB_FAILED", run.instance(), text)
        .and("jobs", List.of(job.name()));
  }

  private Duration waited(JobStatus job) {
    return job.waitingSince() == null
        ? Duration.ZERO
        : Duration.between(job.waitingSince(), schedulerTime);
  }

  private void addLate(Wait wait, List<JobStatus> late, String local) {
    var names = late.stream().map(JobStatus::name).toList();
    var longest = late.stream().map(this::waited).max(Comparator.naturalOrder()).orElseThrow();
    var text =
        "%s not started%s %s after %s due%s"
            .formatted(
                names.size() == 1
                    ? "Job " + names.getFirst() + " has"
                    : "Jobs " + some(names) + " have",
                wait.instance() == null ? "" : " on " + wait.instance(),
                longest.toMinutes() < 2 ? longest.toSeconds() + " s" : longest.toMinutes() + " min",
                names.size() == 1 ? "it was" : "the first was",
                wait.blockedBy() == null
                    ? ""
                    : ", because " + wait.blockedBy() + " holds the scheduler");
    add("JOB_LATE", Objects.requireNonNullElse(wait.instance(), local), text).and("jobs", names);
  }

  private static String some(List<String> names) {
    int shown = Math.min(names.size() - 1, JOBS_IN_A_SENTENCE - 1);
    int rest = names.size() - shown;
    return String.join(", ", names.subList(0, shown))
        + " and "
        + (rest == 1 ? names.get(shown) : rest + " more");
  }

  void addReply(String instance, Reply reply) {
    var who = UntrustedText.escape(instance);
    if (reply.outcome() == Outcome.SILENT || reply.outcome() == Outcome.UNREADABLE) {
      add("NO_REPORT", instance, who + " sent no report");
    } else if (reply.report() != null) {
      for (var cause : byCause(troubles(who, reply.report()))) {
        var text = cause.stream().map(Trouble::text).collect(joining(". "));
        add(cause.getFirst().code(), instance, text);
      }
    }
  }

  private List<Trouble> troubles(String who, InstanceReport report) {
    var troubles = new ArrayList<Trouble>();
    var behindCode = Code.FALLING_BEHIND.name();
    var events = report.events();
    boolean behind = events != null && isBehind(events);
    if (events != null && behind) {
      var text =
          String.format(
              Locale.ROOT,
              "%s is %,d %s behind, the oldest for %d s",
              who,
              events.waiting(),
              events.waiting() == 1 ? "event" : "events",
              events.oldest().toSeconds());
      troubles.add(new Trouble(behindCode, text, now.minus(events.oldest())));
    }
    report.problems().stream()
        .filter(each -> !behind || !each.code().equals(behindCode))
        .map(each -> new Trouble(each.code(), who + ": " + each.text(), each.since()))
        .forEach(troubles::add);
    return troubles;
  }

  /**
   * Groups problems by cause: a blocked callback or stalled protocol is combined with the resulting
   * backlog.
   */
  private static List<List<Trouble>> byCause(List<Trouble> troubles) {
    var together = new ArrayList<Trouble>();
    var stuck = troubles.stream().filter(each -> STUCK.contains(each.code())).findFirst();
    if (stuck.isPresent()) {
      troubles.stream().filter(each -> BACKLOG.contains(each.code())).forEach(together::add);
      together.add(stuck.get());
    }
    var causes = new ArrayList<List<Trouble>>(together.isEmpty() ? List.of() : List.of(together));
    troubles.stream().filter(each -> !together.contains(each)).map(List::of).forEach(causes::add);
    return causes;
  }

  static boolean isBehind(EventBacklog events) {
    return events.oldest().compareTo(BEHIND) >= 0;
  }

  private Fields add(String code, String instance, String text) {
    var problem = Fields.of("code", code).and("instance", instance).and("text", text);
    found.add(problem);
    return problem;
  }
}
