package io.memberlist.cluster.internal.coordinator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The due times that are waiting on this instance, in one queue per job with the oldest first. */
final class PendingRuns {

  private final Map<String, Deque<DueTime>> queues = new LinkedHashMap<>();

  boolean hasRoomFor(String job) {
    return queues.containsKey(job) || queues.size() < RunHistory.MOST_JOBS;
  }

  /** Returns the queue of a job. Adding to it is left to {@link #insert}. */
  Deque<DueTime> of(String job) {
    return queues.getOrDefault(job, new ArrayDeque<>());
  }

  @Nullable DueTime find(String job, long due) {
    return of(job).stream().filter(each -> each.due == due).findAny().orElse(null);
  }

  /** Several schedules of one job, or a pause, can report due times in any order. */
  void insert(DueTime time) {
    var queue = queues.computeIfAbsent(time.job, job -> new ArrayDeque<>());
    var later = new ArrayDeque<DueTime>();
    while (!queue.isEmpty() && queue.getLast().due > time.due) {
      later.addFirst(queue.removeLast());
    }
    queue.add(time);
    queue.addAll(later);
  }

  List<Deque<DueTime>> queues() {
    return List.copyOf(queues.values());
  }

  Stream<DueTime> all() {
    return queues.values().stream().flatMap(Deque::stream);
  }

  void removeEmptyQueues() {
    queues.values().removeIf(Deque::isEmpty);
  }

  void clear() {
    queues.clear();
  }
}
