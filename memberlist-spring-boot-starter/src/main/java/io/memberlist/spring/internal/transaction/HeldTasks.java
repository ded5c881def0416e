package io.memberlist.spring.internal.transaction;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;

/** The tasks that wait for the end of one transaction, in order. */
final class HeldTasks {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private record Task(Runnable committed, Runnable inDoubt) {}

  private final List<Task> tasks = new ArrayList<>();

  /** The number of tasks at the time of each savepoint. */
  private final Map<Object, Integer> savepoints = new IdentityHashMap<>();

  synchronized void add(Runnable committed, Runnable inDoubt) {
    tasks.add(new Task(committed, inDoubt));
  }

  synchronized void savepoint(Object savepoint) {
    savepoints.putIfAbsent(savepoint, tasks.size());
  }

  /** A savepoint that is unknown here was set before the first task. */
  synchronized void rollBackTo(Object savepoint) {
    int kept = Math.min(savepoints.getOrDefault(savepoint, 0), tasks.size());
    tasks.subList(kept, tasks.size()).clear();
  }

  /** Takes a status of {@link TransactionSynchronization}, which its reactive twin shares. */
  void complete(int status) {
    if (status == TransactionSynchronization.STATUS_ROLLED_BACK) {
      return;
    }
    for (var task : snapshot()) {
      try {
        (status == TransactionSynchronization.STATUS_COMMITTED ? task.committed : task.inDoubt)
            .run();
      } catch (RuntimeException e) {
        log.error("Could not tell the other members of a finished transaction", e);
      }
    }
  }

  private synchronized List<Task> snapshot() {
    return List.copyOf(tasks);
  }
}
