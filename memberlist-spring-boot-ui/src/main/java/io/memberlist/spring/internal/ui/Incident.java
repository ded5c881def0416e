package io.memberlist.spring.internal.ui;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a failure or leave of one member, or of several at the same time. An incident is
 * open while any of its members is suspected or missing. It has one cause, and knows which further
 * trouble that cause {@linkplain #explains explains}.
 */
final class Incident {

  private static final int MAX_STEPS = 40;

  /** These first steps survive trimming, because they show how the incident began. */
  private static final int PINNED_STEPS = 8;

  /** Above this many members, equal steps of different members are merged. */
  private static final int MAX_SEPARATE_MEMBERS = 3;

  private static final long MERGE_WINDOW_MILLIS = 30_000;

  /** Trouble within this time of other trouble is assumed to have the same cause. */
  static final long SAME_CAUSE_MILLIS = 10_000;

  /** How long a command may take to show its effect, and a flapping member to be late again. */
  private static final long AFTERMATH_MILLIS = 60_000;

  /** What began an incident. Only the demo gives commands. */
  enum Cause {
    UNKNOWN,
    MEMBER_COMMAND,
    CUT
  }

  /** The status of a member within an incident. */
  enum Status {
    SUSPECT,
    MISSING,
    BACK,
    LEFT,
    DISMISSED
  }

  /** One step. {@code also} lists the further members that were merged into it. */
  private static final class Step {
    private final long at;
    private final String kind;
    private final @Nullable String node;
    private final Map<String, Object> details = new LinkedHashMap<>();
    private final List<String> also = new ArrayList<>();

    Step(long at, String kind, @Nullable String node) {
      this.at = at;
      this.kind = kind;
      this.node = node;
    }

    void write(JsonWriter json) {
      json.object().field("t", at).field("k", kind);
      details.forEach((name, value) -> json.name(name).any(value));
      json.field("n", node);
      if (!also.isEmpty()) {
        json.field("also", also);
      }
      json.endObject();
    }
  }

  final int id;

  private final Cause cause;
  private final Map<String, Status> members = new LinkedHashMap<>();
  private final Map<String, Long> lastStepAt = new LinkedHashMap<>();
  private final List<Step> steps = new ArrayList<>();

  /** The time of the latest step of each kind, even if that step was merged or trimmed. */
  private final Map<String, Long> lastOfKind = new HashMap<>();

  private @Nullable Long healedAt;

  Incident(int id, Cause cause) {
    this.id = id;
    this.cause = cause;
  }

  /** Returns the member's status, or null if it has none in this incident. */
  @Nullable Status status(String node) {
    return members.get(node);
  }

  void status(String node, Status status) {
    members.put(node, status);
  }

  /** Forgets how the members fared, and keeps the steps. */
  void forgetMembers() {
    members.clear();
    lastStepAt.clear();
  }

  /** Returns whether a command for the member has shown no effect so far. */
  boolean awaits(String node) {
    return lastStepAt.containsKey(node) && !members.containsKey(node);
  }

  /** Returns whether the member is suspected or missing. */
  boolean isOpenFor(String node) {
    var status = members.get(node);
    return status == Status.SUSPECT || status == Status.MISSING;
  }

  boolean open() {
    return members.keySet().stream().anyMatch(this::isOpenFor);
  }

  /** Returns whether it is open, or a command has shown no effect so far. */
  boolean isUnderWay() {
    return open() || lastStepAt.keySet().stream().anyMatch(this::awaits);
  }

  /** Returns whether this incident's cause explains that a member gets into trouble now. */
  boolean explains(String node, long now) {
    return switch (cause) {
      // When the sides meet again, each hears the other's accusations against its own members.
      case CUT ->
          isStandingCut()
              || within(healedAt, open() ? AFTERMATH_MILLIS : SAME_CAUSE_MILLIS, now)
              || within(lastOfKind.get("returned"), SAME_CAUSE_MILLIS, now)
                  && within(healedAt, AFTERMATH_MILLIS, now);
      case MEMBER_COMMAND ->
          within(lastStepAt.get(node), awaits(node) ? AFTERMATH_MILLIS : SAME_CAUSE_MILLIS, now);
      case UNKNOWN -> isSpreading(now) || isFlapping(node, now);
    };
  }

  private boolean isSpreading(long now) {
    return open()
        && (within(lastOfKind.get("suspected"), SAME_CAUSE_MILLIS, now)
            || within(lastOfKind.get("failed"), SAME_CAUSE_MILLIS, now));
  }

  private boolean isFlapping(String node, long now) {
    return lastOfKind.containsKey("refuted")
        && !lastOfKind.containsKey("failed")
        && within(lastStepAt.get(node), AFTERMATH_MILLIS, now);
  }

  private static boolean within(@Nullable Long since, long millis, long now) {
    return since != null && now - since < millis;
  }

  boolean isStandingCut() {
    return cause == Cause.CUT && healedAt == null;
  }

  void healed(long now) {
    healedAt = now;
  }

  List<String> missing() {
    return members.keySet().stream().filter(name -> members.get(name) == Status.MISSING).toList();
  }

  /** Returns the time of the member's latest step, or 0 if it has none. */
  long lastStepTime(String node) {
    return lastStepAt.getOrDefault(node, 0L);
  }

  boolean has(String kind, String node) {
    return steps.stream().anyMatch(step -> step.kind.equals(kind) && node.equals(step.node));
  }

  /** Inserts a step in order of time. */
  void step(long at, String kind, @Nullable String node, Map<String, ?> details) {
    lastOfKind.merge(kind, at, Math::max);
    if (node != null) {
      lastStepAt.merge(node, at, Math::max);
      if (lastStepAt.size() > MAX_SEPARATE_MEMBERS && mergeOrSkip(at, kind, node)) {
        return;
      }
    }
    int index = steps.size();
    while (index > 0 && steps.get(index - 1).at > at) {
      index--;
    }
    var step = new Step(at, kind, node);
    step.details.putAll(details);
    steps.add(index, step);
    if (steps.size() > MAX_STEPS) {
      steps.remove(PINNED_STEPS);
    }
  }

  /**
   * Returns true if the step needs no entry of its own, because it was merged into an equal one or
   * is a detail that large incidents omit.
   */
  private boolean mergeOrSkip(long at, String kind, String node) {
    switch (kind) {
      case "suspected", "failed", "returned", "refuted", "left", "everybody-knows" -> {
        for (int i = steps.size() - 1; i >= 0; i--) {
          var step = steps.get(i);
          if (step.kind.equals("control") && !kind.equals("everybody-knows")) {
            return false;
          }
          if (step.kind.equals(kind) && at - step.at < MERGE_WINDOW_MILLIS) {
            if (!node.equals(step.node) && !step.also.contains(node)) {
              step.also.add(node);
            }
            return true;
          }
        }
        return false;
      }
      case "control" -> {
        return false;
      }
      default -> {
        return true;
      }
    }
  }

  /** Adds a detail to the member's latest step of the given kind. */
  boolean amend(String kind, String node, String name, Object value) {
    for (int i = steps.size() - 1; i >= 0; i--) {
      var step = steps.get(i);
      if (step.kind.equals(kind) && node.equals(step.node)) {
        step.details.put(name, value);
        return true;
      }
    }
    return false;
  }

  String json() {
    var first = lastStepAt.isEmpty() ? null : lastStepAt.keySet().iterator().next();
    var json = new JsonWriter().object().field("id", id).field("n", first).field("open", open());
    if (cause == Cause.CUT) {
      json.field("cut", true);
    }
    if (healedAt != null) {
      json.field("healed", healedAt.longValue());
    }
    json.name("members").object();
    members.forEach((name, status) -> json.field(name, status.name()));
    json.endObject().name("steps").array();
    steps.forEach(step -> step.write(json));
    return json.endArray().endObject().toString();
  }
}
