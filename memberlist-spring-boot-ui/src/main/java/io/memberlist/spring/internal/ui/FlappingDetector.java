package io.memberlist.spring.internal.ui;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/** Finds members that are suspected repeatedly. */
final class FlappingDetector {

  private static final long MINUTE_MILLIS = 60_000;
  private static final int MIN_SUSPICIONS = 3;
  private static final int MAX_RECORDED = 1000;

  private record Suspicion(String node, long at) {}

  private final Deque<Suspicion> recent = new ArrayDeque<>();

  void suspected(String node, long now) {
    recent.addLast(new Suspicion(node, now));
    if (recent.size() > MAX_RECORDED) {
      recent.removeFirst();
    }
  }

  /** Returns the number of suspicions in the last minute for each flapping member. */
  Map<String, Object> counts(long now) {
    while (!recent.isEmpty() && now - recent.getFirst().at > MINUTE_MILLIS) {
      recent.removeFirst();
    }
    var counts = new TreeMap<String, Integer>();
    recent.forEach(suspicion -> counts.merge(suspicion.node, 1, Integer::sum));
    counts.values().removeIf(count -> count < MIN_SUSPICIONS);
    return new TreeMap<>(counts);
  }
}
