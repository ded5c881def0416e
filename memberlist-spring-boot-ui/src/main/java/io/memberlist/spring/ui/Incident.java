package io.memberlist.spring.ui;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What happened to one member, or to several at the same time: its steps in their order. An
 * incident is open while somebody in it is suspected or missing.
 */
final class Incident {

  private static final int MAX_STEPS = 40;

  /** Of an incident with too many steps these stay: they tell how it began. */
  private static final int PINNED_STEPS = 8;

  /** With more members than these, equal steps of several members are one. */
  private static final int MAX_SEPARATE_MEMBERS = 3;

  private static final long MERGE_WINDOW_MILLIS = 30_000;

  /** How it stands with a member. */
  enum Status {
    SUSPECT,
    MISSING,
    BACK,
    LEFT,
    DISMISSED
  }

  /** One step; {@code also} are further members to whom the same happened. */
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

  private final Map<String, Status> members = new LinkedHashMap<>();
  private final Map<String, Long> lastStepAt = new LinkedHashMap<>();
  private final List<Step> steps = new ArrayList<>();

  Incident(int id) {
    this.id = id;
  }

  /** How it stands with that member; null if nothing was ever wrong with it here. */
  @Nullable Status status(String node) {
    return members.get(node);
  }

  void status(String node, Status status) {
    members.put(node, status);
  }

  boolean concerns(String node) {
    return lastStepAt.containsKey(node);
  }

  /** Whether that member is suspected or missing. */
  boolean isOpenFor(String node) {
    var status = members.get(node);
    return status == Status.SUSPECT || status == Status.MISSING;
  }

  boolean open() {
    return members.keySet().stream().anyMatch(this::isOpenFor);
  }

  /** Whether it began with a command for the network. */
  boolean causedByNetworkCommand() {
    return steps.get(0).kind.equals("control") && steps.get(0).node == null;
  }

  List<String> missing() {
    return members.keySet().stream().filter(name -> members.get(name) == Status.MISSING).toList();
  }

  /** When something happened to that member last; 0 if nothing did. */
  long lastStepTime(String node) {
    return lastStepAt.getOrDefault(node, 0L);
  }

  /** When a member was suspected or declared failed last; 0 if none was. */
  long lastFailureTime() {
    return steps.stream()
        .filter(step -> step.kind.equals("suspected") || step.kind.equals("failed"))
        .mapToLong(step -> step.at)
        .max()
        .orElse(0);
  }

  boolean has(String kind, String node) {
    return steps.stream().anyMatch(step -> step.kind.equals(kind) && node.equals(step.node));
  }

  /** Adds a step at its time, which may be earlier than that of others. */
  void step(long at, String kind, @Nullable String node, Map<String, ?> details) {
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

  /** Of many members only what happens to them is told, not why, and equal steps are one. */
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

  /** Adds something to the last step of that kind about that member. */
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
    json.name("members").object();
    members.forEach((name, status) -> json.field(name, status.name()));
    json.endObject().name("steps").array();
    steps.forEach(step -> step.write(json));
    return json.endArray().endObject().toString();
  }
}
