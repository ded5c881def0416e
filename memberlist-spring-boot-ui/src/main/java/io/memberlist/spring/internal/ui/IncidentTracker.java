package io.memberlist.spring.internal.ui;

import io.memberlist.Node;
import io.memberlist.ProbeTrace;
import io.memberlist.spring.internal.ui.Incident.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Groups membership events into incidents and keeps the most recent ones. Members that fail at
 * about the same time share an incident, so that a partition appears as one.
 */
final class IncidentTracker {

  private static final int MAX_INCIDENTS = 20;
  private static final int MAX_PENDING_PROBES = 64;
  private static final long PROBE_EXPIRY_MILLIS = 10_000;

  /** Failures of different members within this time are assumed to have the same cause. */
  private static final long SAME_CAUSE_MILLIS = 10_000;

  /** A member that fails again within this time continues its previous incident. */
  private static final long RECURRENCE_MILLIS = 60_000;

  /** A network command is assumed to have caused an incident that begins within this time. */
  private static final long COMMAND_MILLIS = 30_000;

  /**
   * An unanswered probe, which may become a suspicion.
   *
   * @param end epoch milliseconds
   */
  private record UnansweredProbe(String by, ProbeTrace trace, long end) {}

  private record Command(String text, long at) {}

  private final Deque<Incident> incidents = new ArrayDeque<>();
  private final Set<Incident> changed = new LinkedHashSet<>();
  private final Map<String, UnansweredProbe> pendingProbes = new LinkedHashMap<>();
  private @Nullable Command command;
  private long networkChangedAt;
  private int lastId;

  void onEvent(String kind, Node node, List<String> by, long now) {
    var name = node.name();
    var incarnation = Map.of("incarnation", node.incarnation());
    switch (kind) {
      case "suspected" -> {
        var incident = findOrBegin(name, now);
        incident.status(name, Status.SUSPECT);
        var probe = pendingProbes.remove(name);
        if (probe != null && now - probe.end < PROBE_EXPIRY_MILLIS) {
          addProbeSteps(incident, probe);
        }
        var details = new LinkedHashMap<String, Object>();
        details.put("by", by);
        details.putAll(incarnation);
        step(incident, now, kind, name, details);
      }
      case "failed" -> {
        var incident = findOrBegin(name, now);
        incident.status(name, Status.MISSING);
        step(incident, now, kind, name, Map.of());
      }
      case "left" -> {
        var incident = find(name, now);
        incident = incident == null ? begin() : incident;
        incident.status(name, Status.LEFT);
        step(incident, now, kind, name, Map.of());
      }
      case "refuted" -> recovered(name, "refuted", incarnation, now);
      case "joined" -> recovered(name, "returned", incarnation, now);
      default -> {}
    }
  }

  private void recovered(String name, String kind, Map<String, ?> details, long now) {
    for (var incident : incidents) {
      if (incident.isOpenFor(name)
          || (incident.status(name) == Status.LEFT && kind.equals("returned"))) {
        incident.status(name, Status.BACK);
        step(incident, now, kind, name, details);
        return;
      }
    }
  }

  /** Records a command that concerns one member. */
  void control(String node, String text, long now) {
    var incident = find(node, now);
    step(incident == null ? begin() : incident, now, "control", node, Map.of("text", text));
  }

  /** Records a network command, as a step of the open incident or as the cause of the next one. */
  void network(String text, long now) {
    networkChangedAt = now;
    var last = incidents.peekFirst();
    if (last != null && last.open() && last.causedByNetworkCommand()) {
      step(last, now, "control", null, Map.of("text", text));
    } else {
      command = new Command(text, now);
    }
  }

  /**
   * Adds an unanswered probe to the target's incident, or keeps it until a suspicion begins one.
   */
  void unanswered(String by, ProbeTrace trace, long end) {
    var probe = new UnansweredProbe(by, trace, end);
    var incident = findOpen(trace.target());
    if (incident != null) {
      addProbeSteps(incident, probe);
      return;
    }
    pendingProbes.put(trace.target(), probe);
    if (pendingProbes.size() > MAX_PENDING_PROBES) {
      pendingProbes.remove(pendingProbes.keySet().iterator().next());
    }
  }

  private void addProbeSteps(Incident incident, UnansweredProbe probe) {
    var trace = probe.trace;
    if (incident.has("ping-unanswered", trace.target())) {
      return;
    }
    long began = probe.end - trace.took().toMillis();
    long waited = trace.waited().toMillis();
    step(incident, began, "ping-unanswered", trace.target(), details("by", probe.by, "ms", waited));
    step(
        incident,
        began + waited,
        "asked-others",
        trace.target(),
        details("via", trace.helpers(), "tcp", trace.stream(), "nacks", trace.nacks()));
  }

  /** Adds a detail to the member's latest suspicion. */
  void amend(String node, String name, Object value) {
    var incident = findOpen(node);
    if (incident != null && incident.amend("suspected", node, name, value)) {
      changed.add(incident);
    }
  }

  void confirmed(String node, String by, long fromMillis, long toMillis, long now) {
    var incident = findOpen(node);
    if (incident != null) {
      step(incident, now, "confirmed", node, details("by", by, "from", fromMillis, "to", toMillis));
    }
  }

  void everybodyKnows(String node, Map<String, ?> details, long atMillis) {
    for (var incident : incidents) {
      if (incident.status(node) == Status.MISSING || incident.status(node) == Status.LEFT) {
        // The time is derived from another clock, and must not be rounded to before its cause.
        long at = Math.max(atMillis, incident.lastStepTime(node));
        step(incident, at, "everybody-knows", node, details);
        return;
      }
    }
  }

  /** Dismisses the failed members that are no longer among the given missing ones. */
  void missing(Set<String> names, long now) {
    for (var incident : incidents) {
      for (var name : incident.missing()) {
        if (!names.contains(name) && now - incident.lastStepTime(name) > SAME_CAUSE_MILLIS) {
          incident.status(name, Status.DISMISSED);
          step(incident, now, "dismissed", name, Map.of());
        }
      }
    }
  }

  private @Nullable Incident findOpen(String node) {
    return incidents.stream().filter(incident -> incident.isOpenFor(node)).findFirst().orElse(null);
  }

  /** Returns the member's open or recent incident, or null if there is none. */
  private @Nullable Incident find(String node, long now) {
    for (var incident : incidents) {
      if (incident.isOpenFor(node)
          || (incident.concerns(node) && now - incident.lastStepTime(node) < RECURRENCE_MILLIS)) {
        return incident;
      }
    }
    return null;
  }

  /** Returns the incident to which a suspicion or failure belongs, beginning one if necessary. */
  private Incident findOrBegin(String node, long now) {
    var known = find(node, now);
    // What a network command causes does not continue an incident that was over before it.
    if (known != null
        && (known.isOpenFor(node)
            || networkChangedAt - known.lastStepTime(node) < SAME_CAUSE_MILLIS)) {
      return known;
    }
    var cause = command != null && now - command.at < COMMAND_MILLIS ? command : null;
    command = null;
    var last = incidents.peekFirst();
    if (cause == null
        && last != null
        && last.open()
        && now - last.lastFailureTime() < SAME_CAUSE_MILLIS) {
      return last;
    }
    var incident = begin();
    if (cause != null) {
      step(incident, cause.at, "control", null, Map.of("text", cause.text));
    }
    return incident;
  }

  private Incident begin() {
    if (incidents.size() == MAX_INCIDENTS) {
      // every leave is an incident, and a rolling restart must not push out an ongoing failure
      var oldest =
          incidents.stream()
              .filter(candidate -> !candidate.open())
              .reduce((newer, older) -> older)
              .orElse(incidents.getLast());
      incidents.remove(oldest);
      changed.remove(oldest);
    }
    var incident = new Incident(++lastId);
    incidents.addFirst(incident);
    return incident;
  }

  private void step(
      Incident incident, long at, String kind, @Nullable String node, Map<String, ?> details) {
    incident.step(at, kind, node, details);
    changed.add(incident);
  }

  private static Map<String, Object> details(Object... namesAndValues) {
    var details = new LinkedHashMap<String, Object>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      details.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return details;
  }

  List<String> changed() {
    var json = changed.stream().map(Incident::json).toList();
    changed.clear();
    return json;
  }

  /** Returns all incidents as JSON, newest first. */
  List<String> all() {
    return new ArrayList<>(incidents).stream().map(Incident::json).toList();
  }
}
