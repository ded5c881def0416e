package io.memberlist.cluster.internal.coordinator;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Elects the coordinator as legacy versions of this library do, which cannot exchange election
 * messages, so that all instances agree while such a version is present. The instance with the
 * earliest start time in its metadata wins, once the set of live instances has been unchanged for
 * the configured settle time.
 */
final class LegacyRule {

  private final CoordinatorSettings settings;
  private Map<String, Long> starts;
  private long settledAt;
  private @Nullable String named;

  /**
   * Creates the fallback election rule when a peer is found whose library version is too old to
   * exchange election messages.
   *
   * @param changedAt when the set of instances last changed
   * @param named the coordinator so far
   */
  LegacyRule(
      CoordinatorSettings settings,
      Map<String, Long> starts,
      long changedAt,
      @Nullable String named) {
    this.settings = settings;
    this.starts = starts;
    this.settledAt = changedAt + settings.settleNanos();
    this.named = named;
  }

  /** Returns the start time in the metadata of each live instance that has one, by name. */
  static Map<String, Long> starts(Candidates candidates, long localStart) {
    var starts = new HashMap<String, Long>();
    starts.put(candidates.localName(), localStart);
    candidates.all().stream()
        .filter(Peer::isAlive)
        .forEach(p -> starts.put(p.name(), p.announcedStart));
    starts.values().removeIf(start -> start < 0);
    return starts;
  }

  void update(Map<String, Long> current, long now) {
    if (!current.equals(starts)) {
      starts = current;
      settledAt = now + settings.settleNanos();
    }
    if (now - settledAt >= 0) {
      named = starts.size() < settings.minMembers() ? null : oldest().orElse(null);
    }
  }

  /** Returns the instance with the earliest start time, which is the candidate for coordinator. */
  Optional<String> oldest() {
    return starts.entrySet().stream()
        .min(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey);
  }

  @Nullable String named() {
    return named;
  }
}
