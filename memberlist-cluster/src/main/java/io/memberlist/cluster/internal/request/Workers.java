package io.memberlist.cluster.internal.request;

import io.memberlist.Memberlist;
import io.memberlist.cluster.internal.NodeExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks concurrently on the node's worker threads. A {@link NodeExecutor} runs one task at a
 * time, so this class opens one for each concurrent task.
 *
 * <p>A task may exceed the concurrency limit if no task of its kind is running, so that slow tasks
 * of one kind cannot starve the others. This does not apply to a limit of one, which is taken to
 * mean mutual exclusion.
 */
final class Workers {

  /**
   * A running task. It counts against the concurrency limit, except while a request that it has
   * sent is still unanswered.
   */
  private static final class Turn {
    final int generation;
    final String kind;
    int waits;
    boolean ended;

    Turn(int generation, String kind) {
      this.kind = kind;
      this.generation = generation;
    }
  }

  private record Task(String kind, Runnable action) {}

  private final Memberlist node;
  private final String name;
  private final int limit;
  private final List<NodeExecutor> all = new ArrayList<>();
  private final ArrayDeque<NodeExecutor> idle = new ArrayDeque<>();
  private final ArrayDeque<Task> waiting = new ArrayDeque<>();
  private final Map<String, Integer> countedByKind = new HashMap<>();
  private final ScopedValue<Turn> current = ScopedValue.newInstance();

  private int opened;
  private int counted;
  private int generation;

  Workers(Memberlist node, String name, int limit) {
    this.node = node;
    this.name = name;
    this.limit = limit;
  }

  /**
   * Runs a task, or queues it if the concurrency limit is reached. The queue is unbounded, so the
   * caller must limit how many tasks it submits.
   */
  void execute(Runnable task) {
    execute("", task);
  }

  /**
   * Runs a task, or queues it. Running tasks are counted per {@code kind}, so that one kind cannot
   * starve the others. Use few distinct kinds, because each keeps a map entry until {@link #reset}.
   */
  void execute(String kind, Runnable task) {
    synchronized (this) {
      waiting.add(new Task(kind, task));
    }
    startNext();
  }

  /**
   * Runs a task regardless of the concurrency limit, because the running tasks may all be waiting
   * for this one, for example for a future that it completes.
   */
  void executeAtOnce(Runnable task) {
    Turn turn;
    synchronized (this) {
      turn = newTurn("");
    }
    start(task, turn);
  }

  /**
   * If called from one of this pool's tasks, exempts that task from the concurrency limit until
   * {@code request} completes. Without the exemption, tasks that wait for their own requests could
   * occupy all the workers that are needed to complete those requests.
   */
  void makeRoomUntil(CompletableFuture<?> request) {
    if (current.isBound() && !request.isDone()) {
      var turn = current.get();
      change(turn, () -> turn.waits++);
      request.whenComplete((answers, e) -> change(turn, () -> turn.waits--));
    }
  }

  private void change(Turn turn, Runnable change) {
    synchronized (this) {
      count(turn.kind, -weight(turn));
      change.run();
      count(turn.kind, weight(turn));
    }
    startNext();
  }

  private int weight(Turn turn) {
    return turn.generation == generation && turn.waits == 0 && !turn.ended ? 1 : 0;
  }

  private void count(String kind, int delta) {
    counted += delta;
    countedByKind.merge(kind, delta, Integer::sum);
  }

  private Turn newTurn(String kind) {
    count(kind, 1);
    return new Turn(generation, kind);
  }

  private void startNext() {
    while (true) {
      Task task;
      Turn turn;
      synchronized (this) {
        task = takeNext();
        if (task == null) {
          return;
        }
        turn = newTurn(task.kind);
      }
      start(task.action, turn);
    }
  }

  private @Nullable Task takeNext() {
    if (counted < limit) {
      return waiting.poll();
    }
    for (var tasks = waiting.iterator(); limit > 1 && tasks.hasNext(); ) {
      var task = tasks.next();
      if (countedByKind.getOrDefault(task.kind, 0) == 0) {
        tasks.remove();
        return task;
      }
    }
    return null;
  }

  private void start(Runnable task, Turn turn) {
    var worker = takeWorker();
    worker.execute(() -> {
      try {
        ScopedValue.where(current, turn).run(task);
      } finally {
        change(turn, () -> end(turn, worker));
      }
    });
  }

  private void end(Turn turn, NodeExecutor worker) {
    turn.ended = true;
    if (turn.generation == generation) {
      idle.add(worker);
    }
  }

  private NodeExecutor takeWorker() {
    int number;
    synchronized (this) {
      var worker = idle.pollLast();
      if (worker != null) {
        return worker;
      }
      number = ++opened;
    }
    var worker = NodeExecutor.open(node, name + "." + number);
    synchronized (this) {
      all.add(worker);
    }
    return worker;
  }

  /** Starts afresh after a restart of the node, which has dropped the workers' tasks. */
  synchronized void reset() {
    generation++;
    counted = 0;
    countedByKind.clear();
    waiting.clear();
    idle.clear();
    idle.addAll(all);
  }

  void close() {
    List<NodeExecutor> workers;
    synchronized (this) {
      workers = List.copyOf(all);
    }
    workers.forEach(NodeExecutor::close);
  }
}
