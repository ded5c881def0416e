package io.memberlist.cluster.internal.coordinator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The due times that are waiting on this instance, in one queue per job with the oldest first. */
final class PendingRuns {

  private final Map<String, Deque<DueTime>> queues = new LinkedHashMap<>();

  /** The jobs with news. If news of one job led to a review of all, the cost would be quadratic. */
  private final Set<String> toReview = new LinkedHashSet<>();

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
    mark(time.job);
  }

  /** Includes a job in the next review. */
  void mark(String job) {
    toReview.add(job);
  }

  void markAll() {
    toReview.clear();
    toReview.addAll(queues.keySet());
  }

  /** Passes on the queue of each marked job, and forgets those that are empty afterwards. */
  void review(Consumer<Deque<DueTime>> reviewer) {
    var jobs = List.copyOf(toReview);
    toReview.clear();
    for (var job : jobs) {
      var queue = of(job);
      reviewer.accept(queue);
      if (queue.isEmpty()) {
        queues.remove(job);
      }
    }
  }

  List<Deque<DueTime>> queues() {
    return List.copyOf(queues.values());
  }

  Stream<DueTime> all() {
    return queues.values().stream().flatMap(Deque::stream);
  }

  void clear() {
    queues.clear();
  }
}
