package io.memberlist.spring.internal.transaction;

import static org.springframework.transaction.support.TransactionSynchronization.STATUS_COMMITTED;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Finds what ends after the thread's current transaction. Spring's synchronizations show only the
 * innermost one, so this listens to the managers. Needs spring-tx.
 */
final class EnclosingScopes implements TransactionExecutionListener {

  /** A thread's open transactions. Every transaction comes here, so this allocates little. */
  private static final class Open {
    final List<TransactionExecution> transactions = new ArrayList<>(2);

    /** What waits until no transaction is left, or null if nothing does. */
    @Nullable HeldTasks tasks;

    HeldTasks tasks() {
      if (tasks == null) {
        tasks = new HeldTasks();
      }
      return tasks;
    }
  }

  /** A scope that has synchronization but no transaction. */
  private record Scope(HeldTasks tasks) implements TransactionSynchronization {
    @Override
    public void afterCompletion(int status) {
      tasks.complete(status);
    }
  }

  private static final ThreadLocal<@Nullable Open> OPEN = new ThreadLocal<>();
  private static final EnclosingScopes LISTENER = new EnclosingScopes();

  private EnclosingScopes() {}

  /**
   * Replaces the manager's list of listeners, because other threads may be iterating over it. With
   * a wider parameter type, the JVM would need spring-tx to verify the caller.
   */
  static void watch(AbstractPlatformTransactionManager manager) {
    var all = new CopyOnWriteArrayList<>(manager.getTransactionExecutionListeners());
    if (all.addIfAbsent(LISTENER)) {
      manager.setTransactionExecutionListeners(all);
    }
  }

  /**
   * Returns the tasks of the outermost scope, or null if that is the current transaction.
   *
   * @param current the tasks of the current transaction, if there is one
   */
  static @Nullable HeldTasks around(@Nullable HeldTasks current) {
    var open = OPEN.get();
    // A transaction that calls its afterCompletion callbacks is still active, but holds no tasks.
    boolean active =
        current != null || TransactionSynchronizationManager.isActualTransactionActive();
    if (open != null && open.transactions.size() > (active ? 1 : 0)) {
      return open.tasks();
    }
    if (active || !TransactionSynchronizationManager.isSynchronizationActive()) {
      return null;
    }
    for (var each : TransactionSynchronizationManager.getSynchronizations()) {
      if (each instanceof Scope scope) {
        return scope.tasks;
      }
    }
    var scope = new Scope(new HeldTasks());
    TransactionSynchronizationManager.registerSynchronization(scope);
    return scope.tasks;
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure == null && !transaction.isNested()) {
      var open = OPEN.get();
      if (open == null) {
        open = new Open();
        OPEN.set(open);
      }
      open.transactions.add(transaction);
    }
  }

  @Override
  public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
    end(transaction);
  }

  @Override
  public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
    end(transaction);
  }

  private static void end(TransactionExecution transaction) {
    var open = OPEN.get();
    if (open == null) {
      return;
    }
    // Spring calls no further listener after one has thrown, so others may have ended unseen.
    var all = open.transactions;
    for (int i = all.size() - 1; i >= 0; i--) {
      if (all.get(i).equals(transaction) || all.get(i).isCompleted()) {
        all.remove(i);
      }
    }
    if (all.isEmpty()) {
      OPEN.set(null); // A removal would make the next transaction allocate the thread's entry anew.
      if (open.tasks != null) {
        open.tasks.complete(STATUS_COMMITTED);
      }
    }
  }
}
