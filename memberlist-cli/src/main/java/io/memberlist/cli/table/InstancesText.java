package io.memberlist.cli.table;

import io.memberlist.internal.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the report on all instances as text. Most missing values are shown as a dash. A malformed
 * list or object causes an {@link IllegalArgumentException}, because skipping it could hide a
 * problem.
 */
final class InstancesText {

  private static final String ABSENT = "-";

  private final List<String> blocks = new ArrayList<>();

  private InstancesText() {}

  static String of(Map<?, ?> view) {
    require(view, "instances");
    require(view, "problems");
    var text = new InstancesText();
    text.summary(view);
    text.table(
        List.of("INSTANCE", "STATE", "APPLICATION", "MEMBERLIST", "EVENTS WAITING", "OLDEST"),
        list(view, "instances").map(instance -> instance(instance, view)));
    text.table(
        List.of("FAILED EARLIER", "AT", "REPLACED BY"),
        list(view, "replaced")
            .map(each ->
                List.of(text(each, "name"), text(each, "failed"), text(each, "replacedBy"))));
    text.table(
        List.of(
            "JOB",
            "SCHEDULE",
            "NOW ON",
            "LAST RUN",
            "RAN ON",
            "TOOK",
            "OUTCOME",
            "NEXT RUN",
            "NOW"),
        list(view, "jobs").map(InstancesText::job));
    text.table(
        List.of("JOB", "LATEST FAILURE", "RAN ON", "OUTCOME"),
        list(view, "jobs").flatMap(InstancesText::earlierFailure));
    text.table(
        List.of("CACHE", "CLEARED", "ON", "CAUSE", "REASON"),
        list(view, "caches").flatMap(InstancesText::clears));
    text.table(
        List.of("SETTING THAT DIFFERS", "VALUE", "ON"),
        list(view, "settings").flatMap(InstancesText::values));
    text.lines(
        "Still per instance:",
        Stream.concat(
                list(view, "advice").map(item -> text(item, "text") + " " + text(item, "remedy")),
                Stream.of("adviceUnseen").filter(view::containsKey).map(name -> text(view, name)))
            .toList());
    return String.join(System.lineSeparator().repeat(2), text.blocks);
  }

  static String owner(Map<?, ?> answer) {
    require(answer, "key");
    if (answer.containsKey("notice")) {
      return text(answer, "notice");
    }
    var rows = new ArrayList<List<String>>();
    rows.add(List.of("KEY", "SHARDS", "SHARD", "OWNER"));
    var key = text(answer, "key");
    rows.add(List.of(key, ABSENT, ABSENT, text(answer, "owner")));
    list(answer, "shards")
        .forEach(each ->
            rows.add(List.of(key, text(each, "name"), text(each, "shard"), text(each, "owner"))));
    return TableText.aligned(rows, false);
  }

  private void summary(Map<?, ?> view) {
    var problems = list(view, "problems").map(problem -> text(problem, "text")).toList();
    if (problems.isEmpty()) {
      blocks.add("No problems.");
    }
    lines(problems.size() == 1 ? "1 problem:" : problems.size() + " problems:", problems);
    if (view.containsKey("notice")) {
      blocks.add(text(view, "notice"));
    }
  }

  private void lines(String head, List<String> lines) {
    if (!lines.isEmpty()) {
      var start = System.lineSeparator() + "  - ";
      blocks.add(head + start + String.join(start, lines));
    }
  }

  private void table(List<String> head, Stream<List<String>> rows) {
    var all = Stream.concat(Stream.of(head), rows).toList();
    if (all.size() > 1) {
      blocks.add(TableText.aligned(all, false));
    }
  }

  private static List<String> instance(Map<?, ?> instance, Map<?, ?> view) {
    var events = object(instance, "events");
    return List.of(
        text(instance, "name"),
        state(instance, view),
        text(instance, "version"),
        text(instance, "library"),
        text(events, "waiting"),
        seconds(events, "oldestMillis"));
  }

  private static String state(Map<?, ?> instance, Map<?, ?> view) {
    if (list(instance, "problems").anyMatch(each -> "INSTANCE_DOWN".equals(each.get("code")))) {
      return "down";
    }
    if (Boolean.TRUE.equals(object(instance, "events").get("behind"))) {
      return "behind";
    }
    var name = text(instance, "name");
    boolean troubled = list(view, "problems").anyMatch(each -> text(each, "instance").equals(name));
    return switch (text(instance, "answer")) {
      case "ANSWERED" ->
          troubled
              ? "has problems"
              : instance.containsKey("truncated") ? "ok, report shortened" : "ok";
      case "FAILED" -> "failed";
      case "SILENT" -> "no answer";
      case "TOO_OLD" -> "has no overview";
      default -> "unreadable answer";
    };
  }

  private static List<String> job(Map<?, ?> job) {
    var run = object(job, "lastRun");
    return List.of(
        text(job, "name"),
        text(job, "schedule"),
        text(job, "instance"),
        text(run, "started"),
        text(run, "instance"),
        seconds(run, "durationMillis"),
        outcome(run),
        text(job, "nextRun"),
        present(job));
  }

  private static String outcome(Map<?, ?> run) {
    var outcome = text(run, "outcome").toLowerCase(Locale.ROOT);
    return run.containsKey("exception") ? outcome + ": " + text(run, "exception") : outcome;
  }

  private static String present(Map<?, ?> job) {
    if (job.containsKey("runningSince")) {
      return "running since " + text(job, "runningSince");
    }
    if (job.containsKey("waitingSince")) {
      var reason = job.containsKey("blockedBy") ? ", behind " + text(job, "blockedBy") : "";
      return "due since " + text(job, "waitingSince") + reason;
    }
    return job.containsKey("removed") ? "removed" : ABSENT;
  }

  /**
   * Returns a row for the job's latest failure, unless that was its last run, which the jobs table
   * already shows.
   */
  private static Stream<List<String>> earlierFailure(Map<?, ?> job) {
    var run = object(job, "lastFailure");
    return run.isEmpty() || run.equals(object(job, "lastRun"))
        ? Stream.empty()
        : Stream.of(
            List.of(text(job, "name"), text(run, "started"), text(run, "instance"), outcome(run)));
  }

  private static Stream<List<String>> clears(Map<?, ?> cache) {
    var clears = list(cache, "clears").toList();
    return (clears.isEmpty() ? Stream.<Map<?, ?>>of(Map.of()) : clears.stream())
        .map(clear ->
            List.of(
                text(cache, "name"),
                text(clear, "time"),
                text(clear, "instance"),
                text(clear, "cause"),
                text(clear, "reason")));
  }

  private static Stream<List<String>> values(Map<?, ?> setting) {
    return list(setting, "values")
        .map(value ->
            List.of(text(setting, "name"), text(value, "value"), text(value, "instances")));
  }

  private static String seconds(Map<?, ?> fields, String name) {
    return fields.get(name) != null
        ? String.format(Locale.ROOT, "%.1fs", Double.parseDouble(text(fields, name)) / 1000)
        : ABSENT;
  }

  private static String text(Map<?, ?> fields, String name) {
    var value = fields.get(name);
    if (value instanceof List<?> list) {
      return list.stream()
          .map(each -> UntrustedText.escape(String.valueOf(each)))
          .collect(Collectors.joining(", "));
    }
    return value == null ? ABSENT : UntrustedText.escape(value.toString());
  }

  private static Map<?, ?> object(Map<?, ?> fields, String name) {
    return fields.get(name) == null ? Map.of() : ActuatorSource.fields(fields.get(name));
  }

  private static Stream<Map<?, ?>> list(Map<?, ?> fields, String name) {
    if (fields.get(name) instanceof List<?> list) {
      return list.stream().map(ActuatorSource::fields);
    }
    if (fields.get(name) != null) {
      throw new IllegalArgumentException("no list " + name);
    }
    return Stream.empty();
  }

  private static void require(Map<?, ?> fields, String name) {
    if (fields.get(name) == null) {
      throw new IllegalArgumentException("no " + name);
    }
  }
}
