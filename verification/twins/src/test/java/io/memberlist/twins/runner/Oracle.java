package io.memberlist.twins.runner;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the users have seen without the starter, step by step. */
final class Oracle {

  private final Map<String, List<String>> seen = new HashMap<>();
  private final Map<String, Set<List<String>>> variety = new HashMap<>();

  /** The lines above INFO, at whichever step. Their numbers differ from run to run. */
  private final Set<String> warnings = new HashSet<>();

  void record(int round, String what, List<String> lines) {
    seen.put(round + what, lines);
    variety.computeIfAbsent(what, _ -> new HashSet<>()).add(lines);
  }

  List<String> at(int round, String what) {
    return seen.get(round + what);
  }

  void recordWarning(String line) {
    warnings.add(line.replaceAll("\\d+", ""));
  }

  boolean warns(String line) {
    return warnings.contains(line.replaceAll("\\d+", ""));
  }

  /** Returns whether the rounds differ in anything. If not, no loss and no staleness would show. */
  boolean showsChange() {
    return variety.values().stream().anyMatch(values -> values.size() > 1);
  }
}
