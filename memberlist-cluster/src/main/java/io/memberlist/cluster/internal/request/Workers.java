package io.memberlist.cluster.internal.request;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks side by side on the node's workers. A channel runs one task at a time, so this opens
 * as many channels as it needs, up to a limit, and sends nothing on them.
 */
final class Workers {

  private final Memberlist node;
  private final String name;
  private final int limit;
  private final List<Channel> all = new ArrayList<>();
  private final ArrayDeque<Channel> idle = new ArrayDeque<>();
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private int opened;
  private int generation;

  Workers(Memberlist node, String name, int limit) {
    this.node = node;
    this.name = name;
    this.limit = limit;
  }

  /** Runs a task, or queues it. The caller bounds the queue. */
  void execute(Runnable task) {
    execute(task, limit);
  }

  /** Runs a task even if all workers are busy, which they may be because they wait for it. */
  void executeAtOnce(Runnable task) {
    execute(task, Integer.MAX_VALUE);
  }

  private void execute(Runnable task, int maxWorkers) {
    Channel worker;
    int number;
    int current;
    synchronized (this) {
      worker = idle.pollLast();
      if (worker == null && opened >= maxWorkers) {
        waiting.add(task);
        return;
      }
      number = worker == null ? ++opened : 0;
      current = generation;
    }
    run(worker == null ? open(number) : worker, task, current);
  }

  private Channel open(int number) {
    var worker = node.channel(name + "." + number, (sender, message) -> {});
    synchronized (this) {
      all.add(worker);
    }
    return worker;
  }

  private void run(Channel worker, Runnable task, int startedIn) {
    worker.execute(
        () -> {
          try {
            task.run();
          } finally {
            var next = nextFor(worker, startedIn);
            if (next != null) {
              run(worker, next, startedIn);
            }
          }
        });
  }

  private synchronized @Nullable Runnable nextFor(Channel worker, int startedIn) {
    if (startedIn != generation) {
      return null;
    }
    var next = waiting.poll();
    if (next == null) {
      idle.add(worker);
    }
    return next;
  }

  /** Starts afresh after a restart of the node, which has dropped the workers' tasks. */
  synchronized void reset() {
    generation++;
    waiting.clear();
    idle.clear();
    idle.addAll(all);
  }

  void close() {
    List<Channel> workers;
    synchronized (this) {
      workers = List.copyOf(all);
    }
    workers.forEach(Channel::close);
  }
}
