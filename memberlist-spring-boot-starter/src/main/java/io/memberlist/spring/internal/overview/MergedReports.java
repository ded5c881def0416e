package io.memberlist.spring.internal.overview;

import io.memberlist.spring.internal.overview.InstanceReport.Owner;
import io.memberlist.spring.internal.overview.InstanceReport.Trouble;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Merges the replies of all instances into the lists that an operator reads. */
final class MergedReports {

  private static final int CLEARS_PER_CACHE = 10;

  private record Clear(String instance, CacheStatus.Clear clear) {}

  private final Map<String, Reply> replies;
  private final Map<String, InstanceReport> reports = new TreeMap<>();
  private final List<JobStatus> jobs;
  private final List<Failure> failures;

  /**
   * Merges the replies with what this instance has seen of the members.
   *
   * @param remembered the jobs of the instances that have not answered
   */
  MergedReports(Map<String, Reply> replies, List<Failure> failures, List<JobStatus> remembered) {
    this.replies = new TreeMap<>(replies);
    this.failures = failures;
    // A member may have failed while it was being queried. Do not also report it as silent.
    failures.forEach(failure -> this.replies.remove(failure.name()));
    this.replies.forEach((name, reply) -> {
      if (reply.report() != null) {
        reports.put(name, reply.report());
      }
    });
    jobs = MergedJobs.of(reports, remembered);
  }

  List<Map<String, Object>> problems(String local, Instant now, Instant schedulerTime) {
    var problems = new Problems(now, schedulerTime);
    unreplaced().forEach(problems::addFailure);
    problems.addJobs(jobs, local);
    replies.forEach(problems::addReply);
    return problems.toList();
  }

  private List<Failure> unreplaced() {
    return failures.stream().filter(failure -> failure.replacedBy() == null).toList();
  }

  /** Returns the failed members that only other instances have seen, whether replaced or not. */
  List<Map<String, Object>> missingElsewhere(String local) {
    return failures.stream()
        .filter(failure -> !failure.witness().equals(local))
        .map(failure ->
            Fields.of("name", failure.name())
                .and("address", failure.address())
                .and("failed", failure.time())
                .and("accordingTo", failure.witness())
                .toMap())
        .toList();
  }

  /** Returns the failed members that have been replaced. */
  List<Map<String, Object>> replaced() {
    return failures.stream()
        .filter(failure -> failure.replacedBy() != null)
        .map(failure ->
            Fields.of("name", failure.name())
                .and("failed", failure.time())
                .and("replacedBy", failure.replacedBy())
                .toMap())
        .toList();
  }

  List<Map<String, Object>> instances() {
    var instances = new TreeMap<String, Map<String, Object>>();
    replies.forEach((name, reply) -> instances.put(name, instance(name, reply)));
    unreplaced().stream()
        .filter(Failure::instance)
        .forEach(failure -> instances.put(failure.name(), failedInstance(failure)));
    return List.copyOf(instances.values());
  }

  private static Map<String, Object> failedInstance(Failure failure) {
    return Fields.of("name", failure.name())
        .and("answer", "FAILED")
        .and("problems", List.of(trouble(Problems.of(failure))))
        .toMap();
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
              .and("behind", Problems.isBehind(events));
      fields.and("events", backlog.toMap());
    }
    return fields
        .and("problems", report.problems().stream().map(MergedReports::trouble).toList())
        .and("truncated", report.truncated() ? true : null)
        .toMap();
  }

  private static Map<String, Object> trouble(Trouble trouble) {
    return Fields.of("code", trouble.code())
        .and("text", trouble.text())
        .and("since", trouble.since())
        .toMap();
  }

  List<Map<String, Object>> jobs() {
    return jobs.stream().map(MergedJobs::describe).toList();
  }

  List<Map<String, Object>> caches() {
    var clears = new TreeMap<String, List<Clear>>();
    reports.forEach((name, report) -> {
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
        .map(each ->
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
    for (var report : reports.values()) {
      names.addAll(report.settings().keySet());
      names.addAll(report.furtherSettings().keySet());
    }
    var differing = new ArrayList<Map<String, Object>>();
    for (var name : names) {
      var values = instancesByValue(name);
      if (values.size() > 1) {
        differing.add(Fields.of("name", name).and("values", values(values)).toMap());
      }
    }
    return differing;
  }

  /** Leaves out the instances that cannot tell: their version or their report lacks the setting. */
  private Map<String, List<String>> instancesByValue(String setting) {
    boolean common =
        reports.values().stream().anyMatch(report -> report.settings().containsKey(setting));
    var values = new LinkedHashMap<String, List<String>>();
    reports.forEach((instance, report) -> {
      var value = report.setting(setting);
      if (value.isPresent() || (common && !report.truncated())) {
        values.computeIfAbsent(value.orElse(""), _ -> new ArrayList<>()).add(instance);
      }
    });
    return values;
  }

  private static List<Map<String, Object>> values(Map<String, List<String>> values) {
    return values.entrySet().stream()
        .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
        .map(each ->
            Fields.of("value", each.getKey().isEmpty() ? null : each.getKey())
                .and("instances", each.getValue()))
        .map(Fields::toMap)
        .toList();
  }

  boolean usesOwnership() {
    return reports.values().stream().anyMatch(report -> !report.owners().isEmpty());
  }

  /**
   * Returns the owners of a key and of its shards, according to the first instance that uses
   * ownership.
   */
  Map<String, Object> owners(String key) {
    var fields = Fields.of("key", key);
    var knowing = reports.entrySet().stream().filter(each -> !each.getValue().owners().isEmpty());
    var first = knowing.findFirst().orElse(null);
    if (first == null) {
      return fields.and("notice", "No instance that has answered uses ownership.").toMap();
    }
    var owners = first.getValue().owners();
    return fields
        .and("owner", owners.getFirst().instance())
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
