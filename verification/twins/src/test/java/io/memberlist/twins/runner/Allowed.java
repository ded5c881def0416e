package io.memberlist.twins.runner;

import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The differences from plain Spring that the manual admits, each with the sentence that does. Any
 * program may show one in the phases that it names. One without phases must be {@linkplain
 * Program#allow asked for}.
 */
public enum Allowed {
  CRASH_CLEARS_COPIES(
      "reference/caches.md",
      "An instance that may have missed evictions clears its copies, logs a line that begins with `Cleared cache`",
      "WARN Cleared cache.* went away.*",
      Phase.KILL),
  CRASH_MAY_LOSE_EVENTS(
      "events.md",
      "It comes after the crash of any application in the cluster, although often nothing is missing",
      "WARN Cluster events of .* may have been missed, because it has failed.*|events were missed",
      Phase.KILL),
  ERROR_CLEARS_COPIES(
      "reference/caches.md",
      "or its node has caught an `Error`",
      ".*OutOfMemoryError.*|WARN Cleared cache.*|WARN Cluster events may have been missed.*"),
  PAUSE_SUSPENDS_OWNERSHIP(
      "reference/ownership.md",
      "After a pause of a second or more, such as a long garbage collection, an instance owns nothing until the others have confirmed that it is back.",
      "WARN .* was paused, and owns no keys until .*",
      Phase.PAUSE),
  DEAD_TASK_MOVES(
      "reference/jobs.md",
      "or whose task dies there because the scheduler's error handler throws, moves to one that still has it.",
      "WARN The scheduler no longer runs .*"),
  HIDDEN_FIELDS_STAY_AT_HOME(
      "events.md",
      "What your application's JSON leaves out stays at home, and is not loaded.",
      null),
  OTHER_KEYS_CLEAR_THE_CACHE(
      "caches.md",
      "Any other key clears the whole cache on the others.",
      "WARN A key of type .* cannot be sent.*"),
  CACHE_IS_REFUSED(
      "caches.md",
      "What cannot be shared stops the startup",
      "refused: The bean .* can change the caches .*"),
  STRAY_DOES_NOT_JOIN(
      "reference/jobs.md",
      "an instance that has missed a key rotation does none of its jobs, as its log and health details say.",
      "WARN .*(not join|not decrypt).*",
      Phase.STRAY,
      Phase.END),
  POD_WITHOUT_SEEDS_IS_WARNED(
      "production.md",
      "A one-off run, a build that sets `CI=true`, and an application that first uses the feature after its start only get a warning",
      "WARN .*memberlist.join.seeds=none.*"),
  READ_ONLY_SEED_TABLE_IS_WARNED(
      "reference/seeds.md",
      "or is read-only and the table has rows, as in a failover, the instance starts with a warning.",
      "WARN Cannot use the table of seeds .*");

  final String page;
  final String sentence;
  private final @Nullable String lines;
  private final Set<Phase> phases;

  /**
   * Creates an entry.
   *
   * @param sentence its words on that page, without the targets of links
   * @param lines a pattern of the lines that it adds to the log or the journal, if any
   */
  Allowed(String page, String sentence, @Nullable String lines, Phase... phases) {
    this.page = page;
    this.sentence = sentence;
    this.lines = lines;
    this.phases = Set.of(phases);
  }

  static boolean admits(Set<Allowed> asked, Twin twin, Phase phase, String line) {
    return twin != Twin.PLAIN
        && Stream.of(values())
            .filter(it -> asked.contains(it) || (twin == Twin.THREE && it.phases.contains(phase)))
            .anyMatch(it -> it.lines != null && line.matches(it.lines));
  }
}
