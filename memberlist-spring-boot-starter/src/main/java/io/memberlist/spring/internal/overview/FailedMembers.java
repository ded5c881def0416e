package io.memberlist.spring.internal.overview;

import static java.util.stream.Collectors.toMap;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.spring.internal.instances.ApplicationInstances;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the failed members, and which of them have been replaced. Thread-safe.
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
   * A member's absence. It starts when the member is suspected, since a platform such as Kubernetes
   * may replace a member before it is declared dead.
   */
  private record Absence(Instant since, @Nullable Node replacement) {

    boolean awaits(Node newcomer) {
      return replacement == null && !newcomer.stateChange().isBefore(since);
    }
  }

  private final Memberlist node;
  private final Predicate<Node> isInstance;
  private final Map<String, Absence> absences = new HashMap<>();
  private final SequencedSet<String> formerNames = new LinkedHashSet<>();
  private Set<String> names = Set.of();

  /** The new members that may still replace a failed one, as they were when they joined. */
  private final List<Node> newcomers = new ArrayList<>();

  /** The absent members that this node has missed itself, or was told to dismiss. */
  private final SequencedSet<String> judgedHere = new LinkedHashSet<>();

  FailedMembers(Memberlist node, Predicate<Node> isInstance) {
    this.node = node;
    this.isInstance = isInstance;
  }

  /**
   * Returns this node's failures, and those that only other instances have seen, oldest first.
   *
   * <ol>
   *   <li>Whether a member is missing is this node's decision, if it has a record of the member,
   *       has missed it or has dismissed it. Otherwise it started too late to know, and a report
   *       counts.
   *   <li>Whether it has been replaced is the decision of the oldest witness, because a younger one
   *       cannot tell a newcomer from a member that was there before it.
   * </ol>
   */
  synchronized List<Failure> with(List<Failure> reported) {
    var own = update();
    var failures = new LinkedHashMap<String, Failure>();
    own.forEach(failure -> failures.put(failure.name(), failure));
    var accounts =
        Stream.concat(own.stream(), reported.stream())
            .sorted(Comparator.comparing(Failure::witnessAge).reversed())
            .collect(toMap(Failure::name, failure -> failure, (older, _) -> older));
    accounts.forEach((name, oldest) -> {
      if (!judgedHere.contains(name) && node.node(name).isEmpty()) {
        failures.put(name, oldest);
      } else {
        failures.computeIfPresent(name, (_, seen) -> seen.withReplacement(oldest.replacedBy()));
      }
    });
    return failures.values().stream().sorted(Comparator.comparing(Failure::time)).toList();
  }

  /** Ends a failure that this node knows only from reports. */
  synchronized void dismiss(String member) {
    remember(judgedHere, member);
  }

  private static void remember(SequencedSet<String> names, String name) {
    names.addLast(name);
    if (names.size() > FORMER_NAMES) {
      names.removeFirst();
    }
  }

  /** Updates the state from the member list, and returns this node's failures, oldest first. */
  synchronized List<Failure> update() {
    var members = node.members();
    noteNewcomers(members);
    var missing = new ArrayList<Node>();
    for (var member : node.missing()) {
      if (!names.contains(member.name())) {
        missing.add(member);
        remember(judgedHere, member.name());
      }
    }
    judgedHere.removeAll(names);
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
        remember(formerNames, name);
      }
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
      return failure(failed, null);
    }
    newcomers.remove(replacement);
    absences.put(failed.name(), new Absence(absence.since(), replacement));
    return failure(failed, replacement.name());
  }

  private Failure failure(Node failed, @Nullable String replacedBy) {
    var witness = node.config().name();
    var started = node.node(witness).map(Node::stateChange).orElse(failed.stateChange());
    return new Failure(
        failed.name(),
        failed.addressText(),
        isInstance.test(failed),
        failed.stateChange(),
        replacedBy,
        witness,
        Duration.between(started, failed.stateChange()));
  }

  private static boolean canReplace(Node newcomer, Node failed) {
    return !newcomer.name().equals(failed.name()) && ApplicationInstances.same(failed, newcomer);
  }
}
