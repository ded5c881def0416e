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

/**
 * The scheduled runs that are waiting on this instance, in one queue per job with the oldest first.
 */
final class PendingRuns {

  static final int MOST_PER_JOB = 1000;

  private final Map<String, Deque<DueTime>> queues = new LinkedHashMap<>();

  /**
   * The jobs whose queues must be checked again for runs to start or drop. Checking every queue
   * after each event of a single job would take time quadratic in the number of jobs.
   */
  private final Set<String> toReview = new LinkedHashSet<>();

  boolean hasRoomFor(String job) {
    return queues.containsKey(job) || queues.size() < RunHistory.MOST_NAMES;
  }

  /** Returns the queue of a job. Callers must use {@link #insert} to add to it. */
  Deque<DueTime> of(String job) {
    return queues.getOrDefault(job, new ArrayDeque<>());
  }

  @Nullable DueTime find(String job, long due) {
    return of(job).stream().filter(each -> each.due == due).findAny().orElse(null);
  }

  /**
   * Inserts a scheduled run into its job's queue in chronological order. Runs can be reported as
   * due out of order after the process was paused, or if a job has several schedules.
   */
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

  /** Marks a job, so that the next {@link #review} visits its queue. */
  void mark(String job) {
    toReview.add(job);
  }

  void markAll() {
    toReview.clear();
    toReview.addAll(queues.keySet());
  }

  /**
   * Calls the reviewer with the queue of waiting runs of each job in {@code toReview}, and removes
   * the queues left empty.
   */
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
