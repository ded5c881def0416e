package io.memberlist.spring.internal.overview;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.discovery.ServiceTags;
import io.memberlist.spring.internal.ApplicationInstances;
import io.memberlist.spring.internal.ApplicationInstances.Match;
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
 * Tells which of the members that this node misses have been replaced. Thread-safe.
 *
 * <p>A newcomer replaces one failed member of its own application, which had stopped answering
 * before the newcomer joined. That holds even after the newcomer has gone. A member that returns
 * under a name that this node knows is no newcomer, because it only takes its own place again.
 */
final class FailedMembers {

  /** A former member that returns after so many others have gone is taken for a newcomer. */
  private static final int FORMER_NAMES = 1024;

  /**
   * A member that failed and has neither returned nor been forgotten.
   *
   * @param replacedBy the name of the newcomer; null if there has been none
   */
  record Failure(Node member, @Nullable String replacedBy) {}

  /** A member is absent from its suspicion on, since a platform may replace it before it fails. */
  private record Absence(Instant since, @Nullable Node replacement) {

    boolean awaits(Node newcomer) {
      return replacement == null && !newcomer.stateChange().isBefore(since);
    }
  }

  private final Memberlist node;
  private final Map<String, Absence> absences = new HashMap<>();
  private final Set<String> formerNames = new LinkedHashSet<>();
  private Set<String> names = Set.of();

  /** Those who have replaced nobody yet and still may, each as it was when it joined. */
  private final List<Node> newcomers = new ArrayList<>();

  FailedMembers(Memberlist node) {
    this.node = node;
  }

  /** Takes note of the members as they are now, and returns the failures, the oldest first. */
  synchronized List<Failure> update() {
    var members = node.members();
    noteNewcomers(members);
    var missing = node.missing().stream().filter(each -> !names.contains(each.name())).toList();
    noteAbsences(members, missing);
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
    names.stream().filter(name -> !present.contains(name)).forEach(formerNames::add);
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
          newcomers.add(ended.replacement()); // It must have come for another one.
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
    var application = failed.tags().getOrDefault(ServiceTags.APP, "");
    return !newcomer.name().equals(failed.name())
        && (ApplicationInstances.match(application, newcomer) == Match.YES
            || ApplicationInstances.shareCoordinator(failed, newcomer));
  }
}
