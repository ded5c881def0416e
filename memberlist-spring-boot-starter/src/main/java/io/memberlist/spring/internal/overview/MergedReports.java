package io.memberlist.spring.internal.overview;

import io.memberlist.Problem;
import io.memberlist.UntrustedText;
import io.memberlist.spring.internal.overview.InstanceReport.Owner;
import io.memberlist.spring.internal.overview.Reply.Outcome;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Merges the replies of all instances into the lists that an operator reads. */
final class MergedReports {

  /** An instance is behind once an event has waited this long, as in its own health. */
  private static final Duration BEHIND = Duration.ofSeconds(10);

  private static final int CLEARS_PER_CACHE = 10;

  private record Clear(String instance, CacheStatus.Clear clear) {}

  private final Map<String, Reply> replies;
  private final Map<String, InstanceReport> reports = new TreeMap<>();
  private final Map<String, JobStatus> jobs = new TreeMap<>();

  MergedReports(Map<String, Reply> replies) {
    this.replies = new TreeMap<>(replies);
    replies.forEach(
        (name, reply) -> {
          if (reply.report() != null) {
            reports.put(name, reply.report());
          }
        });
    reports.forEach(
        (name, report) -> {
          for (var job : report.jobs()) {
            boolean own = name.equals(job.instance());
            jobs.merge(
                job.name(), job, (known, next) -> own ? merge(next, known) : merge(known, next));
          }
        });
  }

  /** The instance that has a job knows best, except for a run that it has not heard of. */
  private static JobStatus merge(JobStatus preferred, JobStatus other) {
    return new JobStatus(
        preferred.name(),
        preferred.schedule() == null ? other.schedule() : preferred.schedule(),
        preferred.instance() == null ? other.instance() : preferred.instance(),
        Stream.of(preferred.lastRun(), other.lastRun())
            .filter(Objects::nonNull)
            .max(Comparator.comparing(JobStatus.Run::started))
            .orElse(null));
  }

  /** Returns what the headline counts. Versions and settings that differ are not among it. */
  List<Map<String, Object>> problems() {
    var problems = new ArrayList<Fields>();
    for (var job : jobs.values()) {
      var run = job.lastRun();
      if (run != null && run.exceptionType() != null) {
        var text =
            "Job %s failed on %s with %s"
                .formatted(job.name(), run.instance(), run.exceptionType());
        problems.add(problem("JOB_FAILED", run.instance(), text));
      }
    }
    reports.forEach((name, report) -> addProblems(problems, name, report));
    replies.forEach(
        (name, reply) -> {
          if (reply.outcome() == Outcome.SILENT || reply.outcome() == Outcome.UNREADABLE) {
            problems.add(
                problem("NO_REPORT", name, UntrustedText.escape(name) + " sent no report"));
          }
        });
    return problems.stream().map(Fields::toMap).toList();
  }

  private static void addProblems(List<Fields> problems, String name, InstanceReport report) {
    var who = UntrustedText.escape(name);
    var behindCode = Problem.Code.FALLING_BEHIND.name();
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
      problems.add(problem(behindCode, name, text));
    }
    report.problems().stream()
        .filter(each -> !behind || !each.code().equals(behindCode))
        .forEach(each -> problems.add(problem(each.code(), name, who + ": " + each.text())));
  }

  private static boolean isBehind(EventBacklog events) {
    return events.oldest().compareTo(BEHIND) >= 0;
  }

  private static Fields problem(String code, String instance, String text) {
    return Fields.of("code", code).and("instance", instance).and("text", text);
  }

  List<Map<String, Object>> instances() {
    return replies.entrySet().stream()
        .map(each -> instance(each.getKey(), each.getValue()))
        .toList();
  }

  private static Map<String, Object> instance(String name, Reply reply) {
    var fields = Fields.of("name", name).and("answer", reply.outcome().name());
    var report = reply.report();
    if (report == null) {
      return fields.toMap();
    }
    fields.and("version", report.version()).and("library", report.library());
    var events = report.events();
    if (events != null) {
      var backlog =
          Fields.of("waiting", events.waiting())
              .and("oldestMillis", events.oldest())
              .and("behind", isBehind(events));
      fields.and("events", backlog.toMap());
    }
    var problems =
        report.problems().stream()
            .map(
                each ->
                    Fields.of("code", each.code())
                        .and("text", each.text())
                        .and("since", each.since()))
            .map(Fields::toMap)
            .toList();
    return fields
        .and("problems", problems)
        .and("truncated", report.truncated() ? true : null)
        .toMap();
  }

  List<Map<String, Object>> jobs() {
    return jobs.values().stream()
        .map(
            job ->
                Fields.of("name", job.name())
                    .and("schedule", job.schedule())
                    .and("instance", job.instance())
                    .and("lastRun", job.lastRun() == null ? null : run(job.lastRun()))
                    .toMap())
        .toList();
  }

  private static Map<String, Object> run(JobStatus.Run run) {
    return Fields.of("instance", run.instance())
        .and("started", run.started())
        .and("durationMillis", run.duration())
        .and("outcome", run.exceptionType() == null ? "SUCCESS" : "FAILURE")
        .and("exception", run.exceptionType())
        .toMap();
  }

  List<Map<String, Object>> caches() {
    var clears = new TreeMap<String, List<Clear>>();
    reports.forEach(
        (name, report) -> {
          for (var cache : report.caches()) {
            var known = clears.computeIfAbsent(cache.name(), unused -> new ArrayList<>());
            cache.clears().forEach(clear -> known.add(new Clear(name, clear)));
          }
        });
    return clears.entrySet().stream()
        .map(
            each -> Fields.of("name", each.getKey()).and("clears", latest(each.getValue())).toMap())
        .toList();
  }

  private static List<Map<String, Object>> latest(List<Clear> clears) {
    return clears.stream()
        .sorted(Comparator.comparing(each -> each.clear().time(), Comparator.reverseOrder()))
        .limit(CLEARS_PER_CACHE)
        .map(
            each ->
                Fields.of("instance", each.instance())
                    .and("time", each.clear().time())
                    .and("cause", each.clear().cause())
                    .and("reason", each.clear().reason())
                    .toMap())
        .toList();
  }

  /** Returns the settings that differ, each with the most common value first. */
  List<Map<String, Object>> settings() {
    var names = new TreeSet<String>();
    reports.values().forEach(report -> names.addAll(report.settings().keySet()));
    var differing = new ArrayList<Map<String, Object>>();
    for (var name : names) {
      var values = new LinkedHashMap<Optional<String>, List<String>>();
      reports.forEach(
          (instance, report) -> {
            var value = Optional.ofNullable(report.settings().get(name));
            if (value.isPresent() || !report.truncated()) {
              values.computeIfAbsent(value, unused -> new ArrayList<>()).add(instance);
            }
          });
      if (values.size() > 1) {
        differing.add(Fields.of("name", name).and("values", values(values)).toMap());
      }
    }
    return differing;
  }

  private static List<Map<String, Object>> values(Map<Optional<String>, List<String>> values) {
    return values.entrySet().stream()
        .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
        .map(
            each ->
                Fields.of("value", each.getKey().orElse(null)).and("instances", each.getValue()))
        .map(Fields::toMap)
        .toList();
  }

  boolean usesOwnership() {
    return reports.values().stream().anyMatch(report -> !report.owners().isEmpty());
  }

  /** Returns the owner of a key and of its shards, as the first instance that knows says. */
  Map<String, Object> owners(String key) {
    var fields = Fields.of("key", key);
    var knowing = reports.entrySet().stream().filter(each -> !each.getValue().owners().isEmpty());
    var first = knowing.findFirst().orElse(null);
    if (first == null) {
      return fields.and("notice", "No instance that has answered uses ownership.").toMap();
    }
    var owners = first.getValue().owners();
    return fields
        .and("owner", owners.get(0).instance())
        .and("shards", owners.stream().skip(1).map(MergedReports::shard).toList())
        .and("accordingTo", first.getKey())
        .toMap();
  }

  private static Map<String, Object> shard(Owner owner) {
    return Fields.of("name", owner.shards())
        .and("shard", owner.shard())
        .and("owner", owner.instance())
        .toMap();
  }
}
