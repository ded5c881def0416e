package io.memberlist.spring.internal.overview;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.internal.instances.ApplicationInstances;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which failed members have been replaced. Thread-safe.
 *
 * <p>A new member replaces one failed member of the same application, provided that it joined after
 * that member was suspected or declared dead. The replacement stands even if the new member later
 * goes away. A member that returns under a known name is not new.
 */
final class FailedMembers {

  /**
   * How many names of former members are remembered. A member whose name was dropped counts as new.
   */
  private static final int FORMER_NAMES = 1024;

  /**
   * A member that failed and has neither returned nor been forgotten.
   *
   * @param replacedBy the name of the member that replaced it, or null
   */
  record Failure(Node member, @Nullable String replacedBy) {}

  /**
   * A member's absence. It starts when the member is suspected, since a platform such as Kubernetes
   * may replace a member before it is declared dead.
   */
  private record Absence(Instant since, @Nullable Node replacement) {

    boolean awaits(Node newcomer) {
      return replacement == null && !newcomer.stateChange().isBefore(since);
    }
  }

  private final Memberlist node;
  private final Map<String, Absence> absences = new HashMap<>();
  private final Set<String> formerNames = new LinkedHashSet<>();
  private Set<String> names = Set.of();

  /** The new members that may still replace a failed one, as they were when they joined. */
  private final List<Node> newcomers = new ArrayList<>();

  FailedMembers(Memberlist node) {
    this.node = node;
  }

  /** Updates the state from the member list, and returns the failures, oldest first. */
  synchronized List<Failure> update() {
    var members = node.members();
    noteNewcomers(members);
    var missing = new ArrayList<Node>();
    for (var member : node.missing()) {
      if (!names.contains(member.name())) {
        missing.add(member);
      }
    }
    noteAbsences(members, missing);
    if (absences.isEmpty()) {
      newcomers.clear();
      return List.of();
    }
    var failures = missing.stream().map(this::replaceIfPossible).toList();
    newcomers.removeIf(each -> absences.values().stream().noneMatch(gap -> gap.awaits(each)));
    return failures;
  }

  private void noteNewcomers(List<Node> members) {
    var present = new HashSet<String>();
    for (var member : members) {
      var name = member.name();
      present.add(name);
      boolean known = names.contains(name) || formerNames.remove(name);
      if (!known && !name.equals(node.config().name())) {
        newcomers.add(member);
      }
    }
    for (var name : names) {
      if (!present.contains(name)) {
        formerNames.add(name);
      }
    }
    while (formerNames.size() > FORMER_NAMES) {
      formerNames.remove(formerNames.iterator().next());
    }
    names = present;
  }

  private void noteAbsences(List<Node> members, List<Node> missing) {
    var absent = new ArrayList<>(missing);
    for (var member : members) {
      if (member.state() == NodeState.SUSPECT) {
        absent.add(member);
      } else {
        var ended = absences.remove(member.name());
        if (ended != null && ended.replacement() != null) {
          // The member is back, so its replacement may replace another.
          newcomers.add(ended.replacement());
        }
      }
    }
    var before = Map.copyOf(absences);
    absences.clear();
    for (var member : absent) {
      var begun = new Absence(member.stateChange(), null);
      absences.put(member.name(), before.getOrDefault(member.name(), begun));
    }
  }

  private Failure replaceIfPossible(Node failed) {
    var absence = absences.getOrDefault(failed.name(), new Absence(failed.stateChange(), null));
    var replacement =
        newcomers.stream()
            .filter(each -> absence.awaits(each) && canReplace(each, failed))
            .min(Comparator.comparing(Node::stateChange))
            .orElse(absence.replacement());
    if (replacement == null) {
      return new Failure(failed, null);
    }
    newcomers.remove(replacement);
    absences.put(failed.name(), new Absence(absence.since(), replacement));
    return new Failure(failed, replacement.name());
  }

  private static boolean canReplace(Node newcomer, Node failed) {
    return !newcomer.name().equals(failed.name()) && ApplicationInstances.same(failed, newcomer);
  }
}
