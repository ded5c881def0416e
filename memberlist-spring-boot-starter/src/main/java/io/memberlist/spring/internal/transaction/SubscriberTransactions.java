package io.memberlist.spring.internal.transaction;

import io.memberlist.spring.internal.transaction.HeldTasks.Kind;
import io.memberlist.spring.internal.transaction.HeldTasks.Task;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Holds tasks until the transaction in a subscriber's context ends. */
public final class SubscriberTransactions {

  private SubscriberTransactions() {}

  /**
   * Like {@link Transactions#afterCommit}, for the context's transaction. Falls back to that method
   * if there is none.
   */
  public static void afterCommit(
      ContextView context, Runnable committed, Runnable inDoubt, Runnable commitFailed) {
    var tasks = Transactions.PRESENT ? tasksIn(context) : null;
    if (tasks == null) {
      Transactions.afterCommit(committed, inDoubt, commitFailed);
    } else {
      tasks.add(new Task(committed, inDoubt, commitFailed, Kind.ORDINARY));
    }
  }

  /** Returns the tasks of the context's transaction, or null if it has none. Needs spring-tx. */
  static @Nullable HeldTasks tasksIn(ContextView context) {
    return Synchronization.tasksIn(context);
  }

  /** Loaded only if spring-tx is present. */
  private record Synchronization(HeldTasks tasks)
      implements TransactionSynchronization, PriorityOrdered {

    static @Nullable HeldTasks tasksIn(ContextView context) {
      if (!context.hasKey(TransactionContext.class)) {
        return null;
      }
      var transaction = context.get(TransactionContext.class);
      // Spring's set of synchronizations is not thread-safe, and one transaction's operators may
      // run on several threads.
      synchronized (transaction) {
        var all = transaction.getSynchronizations();
        if (all == null || !transaction.isActualTransactionActive()) {
          return null;
        }
        for (var each : all) {
          if (each instanceof Synchronization own) {
            return own.tasks;
          }
        }
        var own = new Synchronization(new HeldTasks());
        all.add(own);
        return own.tasks;
      }
    }

    /**
     * Orders this first, so that cluster events published in the transaction are sent before those
     * that its after-commit listeners publish.
     */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
      return Mono.fromRunnable(tasks::beforeCommit);
    }

    /**
     * Runs the tasks now, because Spring skips {@code afterCompletion} if another {@code
     * afterCommit} fails.
     */
    @Override
    public Mono<Void> afterCommit() {
      return afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
      return Mono.fromRunnable(() -> tasks.complete(status));
    }
  }
}
