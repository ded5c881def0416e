package io.memberlist.spring.internal.transaction;

import io.memberlist.spring.internal.transaction.HeldTasks.Kind;
import io.memberlist.spring.internal.transaction.HeldTasks.Task;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * A transaction that one of its own {@code afterCommit} callbacks has suspended. Its events are
 * still held, and those of the callback's transactions must not overtake them.
 *
 * @param outer the same for the transaction in whose callback this one runs
 */
record SuspendedCommit(HeldTasks tasks, @Nullable SuspendedCommit outer) {

  /**
   * Returns what queues a task behind the held ones. It then runs whatever their outcome: Spring
   * also calls {@code afterCommit} in a JTA transaction that it has joined, which may yet fail.
   */
  Runnable behind(Runnable task) {
    var next = outer == null ? task : outer.behind(task);
    return () -> tasks.add(new Task(next, next, next, Kind.FOREIGN));
  }

  /** Ends the transactions that Spring has failed to resume, and so will never complete. */
  void abandon() {
    tasks.complete(TransactionSynchronization.STATUS_UNKNOWN);
    if (outer != null) {
      outer.abandon();
    }
  }
}
