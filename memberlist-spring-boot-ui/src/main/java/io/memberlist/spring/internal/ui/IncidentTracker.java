package io.memberlist.spring.internal.ui;

import io.memberlist.Node;
import io.memberlist.ProbeTrace;
import io.memberlist.spring.internal.ui.Incident.Cause;
import io.memberlist.spring.internal.ui.Incident.Status;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Groups membership events into incidents, one for each cause, and keeps the most recent ones.
 *
 * <ol>
 *   <li>What happens to a suspected or missing member continues its incident.
 *   <li>Any other command that does harm begins an incident. One that repairs never does.
 *   <li>A suspicion or failure joins the newest incident that explains it, or else begins one.
 *   <li>A member that returns is back in its incident, even if it was no longer expected.
 * </ol>
 */
final class IncidentTracker {

  private static final int MAX_INCIDENTS = 20;
  private static final int MAX_PENDING_PROBES = 64;
  private static final long PROBE_EXPIRY_MILLIS = 10_000;

  /**
   * An unanswered probe, which may become a suspicion.
   *
   * @param end epoch milliseconds
   */
  private record UnansweredProbe(String by, ProbeTrace trace, long end) {}

  private final Deque<Incident> incidents = new ArrayDeque<>();
  private final Set<Incident> changed = new LinkedHashSet<>();
  private final Map<String, UnansweredProbe> pendingProbes = new LinkedHashMap<>();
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
        var incident =
            findOpen(name)
                .or(() -> newest(each -> each.awaits(name) && each.explains(name, now)))
                .orElseGet(() -> begin(Cause.UNKNOWN));
        incident.status(name, Status.LEFT);
        step(incident, now, kind, name, Map.of());
      }
      case "refuted" -> recovered(name, "refuted", incarnation, now);
      case "joined" -> recovered(name, "returned", incarnation, now);
      default -> {}
    }
  }

  private void recovered(String name, String kind, Map<String, ?> details, long now) {
    findAbsent(name)
        .ifPresent(incident -> {
          incident.status(name, Status.BACK);
          step(incident, now, kind, name, details);
        });
  }

  /** Records a command that harms a member, or cuts the network if the member is null. */
  void harm(@Nullable String node, String text, long now) {
    Incident incident;
    if (node == null) {
      newest(Incident::isStandingCut).ifPresent(replaced -> replaced.healed(now));
      incident = begin(Cause.CUT);
    } else {
      incident = findOpen(node).orElseGet(() -> begin(Cause.MEMBER_COMMAND));
    }
    step(incident, now, "control", node, Map.of("text", text));
  }

  /** Records a command that restarts a member, or heals the network if the member is null. */
  void repair(@Nullable String node, String text, long now) {
    var repaired =
        node == null
            ? newest(Incident::isStandingCut)
            : findAbsent(node).or(() -> newest(incident -> incident.awaits(node)));
    repaired.ifPresent(incident -> {
      if (node == null) {
        incident.healed(now);
      }
      step(incident, now, "control", node, Map.of("text", text));
    });
  }

  /**
   * Adds an unanswered probe to the target's incident, or keeps it until a suspicion begins one.
   */
  void unanswered(String by, ProbeTrace trace, long end) {
    var probe = new UnansweredProbe(by, trace, end);
    var incident = findOpen(trace.target());
    if (incident.isPresent()) {
      addProbeSteps(incident.get(), probe);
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

  /** Drops what a node that stops will never see the end of. A cut goes on without its members. */
  void abandon() {
    incidents.removeIf(incident -> incident.isUnderWay() && !incident.isStandingCut());
    changed.retainAll(incidents);
    newest(Incident::isStandingCut).ifPresent(Incident::forgetMembers);
    pendingProbes.clear();
  }

  /** Ends the incident that stopped this view's own node, which gets no events about itself. */
  void restarted(String self, long now) {
    newest(incident -> incident.awaits(self))
        .ifPresent(incident -> {
          incident.status(self, Status.BACK);
          step(incident, now, "returned", self, Map.of());
        });
  }

  /** Adds a detail to the latest step of a kind for a suspected or missing member. */
  void amend(String kind, String node, String name, Object value) {
    findOpen(node)
        .filter(incident -> incident.amend(kind, node, name, value))
        .ifPresent(changed::add);
  }

  void confirmed(String node, String by, long fromMillis, long toMillis, long now) {
    var details = details("by", by, "from", fromMillis, "to", toMillis);
    findOpen(node).ifPresent(incident -> step(incident, now, "confirmed", node, details));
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

  /** Dismisses the failed members that are not among the given ones. */
  void expected(Set<String> names, long now) {
    for (var incident : incidents) {
      for (var name : incident.missing()) {
        if (!names.contains(name)
            && now - incident.lastStepTime(name) > Incident.SAME_CAUSE_MILLIS) {
          incident.status(name, Status.DISMISSED);
          step(incident, now, "dismissed", name, Map.of());
        }
      }
    }
  }

  private Optional<Incident> newest(Predicate<Incident> test) {
    return incidents.stream().filter(test).findFirst();
  }

  private Optional<Incident> findOpen(String node) {
    return newest(incident -> incident.isOpenFor(node));
  }

  /** Returns the incident from which the member is not back yet. */
  private Optional<Incident> findAbsent(String node) {
    return newest(each -> each.status(node) != null && each.status(node) != Status.BACK);
  }

  /** Returns the incident to which a suspicion or failure belongs, beginning one if necessary. */
  private Incident findOrBegin(String node, long now) {
    return findOpen(node)
        .or(() -> newest(incident -> incident.explains(node, now)))
        .orElseGet(() -> begin(Cause.UNKNOWN));
  }

  private Incident begin(Cause cause) {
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
    var incident = new Incident(++lastId, cause);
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
