package io.memberlist.spring.internal.transaction;

import io.memberlist.spring.internal.transaction.HeldTasks.Kind;
import io.memberlist.spring.internal.transaction.HeldTasks.Task;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * A transaction that one of its own {@code afterCommit} callbacks has suspended. Its events are
 * still held, and those of the callback's transactions must not overtake them.
 *
 * @param outer the enclosing suspended transaction, if any
 */
record SuspendedCommit(HeldTasks tasks, @Nullable SuspendedCommit outer) {

  /**
   * Returns an action that queues the task after the suspended transaction's tasks. The task runs
   * even if that transaction fails, which is still possible after {@code afterCommit} if it is part
   * of an outer JTA transaction.
   */
  Runnable behind(Runnable task) {
    var next = outer == null ? task : outer.behind(task);
    return () -> tasks.add(new Task(next, next, next, Kind.FOREIGN));
  }

  /**
   * Ends this and all outer transactions with an unknown outcome. Spring failed to resume them, so
   * it will never complete them.
   */
  void abandon() {
    tasks.complete(TransactionSynchronization.STATUS_UNKNOWN);
    if (outer != null) {
      outer.abandon();
    }
  }
}
