package io.memberlist.spring.internal.transaction;

import static org.springframework.transaction.support.TransactionSynchronization.STATUS_COMMITTED;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_ROLLED_BACK;
import static org.springframework.transaction.support.TransactionSynchronization.STATUS_UNKNOWN;

import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/**
 * The stack of one thread's open transactions. Spring's synchronizations show only the innermost
 * one, and none of a manager that has them switched off, as those of JMS, Kafka and RabbitMQ do. So
 * a listener on each {@linkplain #watch watched} manager keeps this stack:
 *
 * <ol>
 *   <li>A transaction without synchronization holds its own tasks here.
 *   <li>A nested transaction is a savepoint of the one around it, and shares its tasks.
 *   <li>What waits for the outermost transaction runs when the stack is empty.
 * </ol>
 *
 * <p>A thread has one only while there is something in it. Needs spring-tx.
 */
@SuppressWarnings("ReferenceEquality") // Spring passes the same object to each callback.
final class ThreadTransactions {

  private static final ThreadLocal<@Nullable ThreadTransactions> OF_THREAD = new ThreadLocal<>();

  /**
   * An open transaction, and the one around it. Every watched transaction has one, so it is small.
   *
   * @param tasks null unless its manager has no synchronization
   */
  private record Open(
      TransactionExecution transaction,
      Listener listener,
      @Nullable HeldTasks tasks,
      @Nullable Open outer) {}

  private @Nullable Open innermost;
  private @Nullable HeldTasks afterOutermost;

  /**
   * The tasks of the current transaction, if it has many synchronizations. Spring copies and sorts
   * those at every lookup, and a bulk import may register one for each row.
   */
  private @Nullable HeldTasks found;

  private @Nullable SuspendedCommit suspended;

  private ThreadTransactions() {}

  /**
   * Replaces the manager's list of listeners, because other threads may be iterating over it. With
   * a wider parameter type, the JVM would need spring-tx to verify the caller.
   */
  static void watch(AbstractPlatformTransactionManager manager) {
    var all = new CopyOnWriteArrayList<>(manager.getTransactionExecutionListeners());
    if (all.stream().noneMatch(Listener.class::isInstance)) {
      all.add(new Listener(manager));
      manager.setTransactionExecutionListeners(all);
    }
  }

  static boolean lacksSynchronization(AbstractPlatformTransactionManager manager) {
    return manager.getTransactionSynchronization()
        == AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER;
  }

  /** Returns the tasks of the innermost running transaction without synchronization, if any. */
  static @Nullable HeldTasks unsynchronized() {
    var thread = OF_THREAD.get();
    for (var open = thread == null ? null : thread.innermost; open != null; open = open.outer) {
      if (open.tasks != null && !open.listener.isSuspended()) {
        return open.tasks;
      }
    }
    return null;
  }

  /** Returns what waits for the outermost transaction, if more than so many are open. */
  static @Nullable HeldTasks afterOutermost(int inner) {
    var thread = OF_THREAD.get();
    if (thread == null || thread.depth() <= inner) {
      return null;
    }
    if (thread.afterOutermost == null) {
      thread.afterOutermost = new HeldTasks();
    }
    return thread.afterOutermost;
  }

  static @Nullable HeldTasks found() {
    var thread = OF_THREAD.get();
    return thread == null ? null : thread.found;
  }

  static void found(@Nullable HeldTasks tasks) {
    if (tasks != found()) {
      var thread = ofThread();
      thread.found = tasks;
      thread.dropIfEmpty();
    }
  }

  static @Nullable SuspendedCommit suspended() {
    var thread = OF_THREAD.get();
    return thread == null ? null : thread.suspended;
  }

  static void suspended(@Nullable SuspendedCommit commit) {
    var thread = ofThread();
    thread.suspended = commit;
    thread.dropIfEmpty();
  }

  private static ThreadTransactions ofThread() {
    var thread = OF_THREAD.get();
    if (thread == null) {
      thread = new ThreadTransactions();
      OF_THREAD.set(thread);
    }
    return thread;
  }

  private void dropIfEmpty() {
    if (innermost == null && found == null && suspended == null) {
      OF_THREAD.set(null); // A removal would make the next transaction allocate the entry anew.
    }
  }

  private int depth() {
    int depth = 0;
    for (var open = innermost; open != null; open = open.outer) {
      depth += open.transaction.isNested() ? 0 : 1;
    }
    return depth;
  }

  private void begin(TransactionExecution transaction, Listener listener) {
    HeldTasks tasks = null;
    if (lacksSynchronization(listener.manager)) {
      tasks = transaction.isNested() ? unsynchronized() : null;
      if (tasks != null) {
        tasks.savepoint(transaction);
      } else {
        tasks = new HeldTasks();
      }
    }
    innermost = new Open(transaction, listener, tasks, innermost);
  }

  private @Nullable HeldTasks tasksOf(TransactionExecution transaction) {
    for (var open = innermost; open != null; open = open.outer) {
      if (open.transaction == transaction) {
        return open.tasks;
      }
    }
    return null;
  }

  private void end(TransactionExecution transaction, int status) {
    var tasks = tasksOf(transaction);
    // Spring calls no further listener after one has thrown, so others may have ended unseen.
    while (innermost != null
        && (innermost.transaction == transaction || innermost.transaction.isCompleted())) {
      innermost = innermost.outer;
    }
    boolean nested = transaction.isNested() && innermost != null;
    var waiting = innermost == null ? afterOutermost : null;
    if (waiting != null) {
      afterOutermost = null;
    }
    dropIfEmpty();
    if (tasks != null && !nested) {
      EvictingCall.transactionEnded(transaction.getTransactionName());
      tasks.completeEvictionsFirst(status);
    } else if (tasks != null && status != STATUS_COMMITTED) {
      tasks.rollBackTo(transaction);
    }
    if (waiting != null) {
      waiting.complete(STATUS_COMMITTED);
    }
  }

  private record Listener(AbstractPlatformTransactionManager manager)
      implements TransactionExecutionListener {

    /**
     * Listeners are not told when {@code NOT_SUPPORTED} suspends a transaction, so this asks the
     * manager, with {@code SUPPORTS}, which begins none.
     */
    boolean isSuspended() {
      var question = new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_SUPPORTS);
      question.setReadOnly(true);
      return !manager.getTransaction(question).hasTransaction();
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
      if (failure == null) {
        ofThread().begin(transaction, this);
      }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
      var thread = OF_THREAD.get();
      var tasks = thread == null || transaction.isNested() ? null : thread.tasksOf(transaction);
      if (tasks != null) {
        tasks.beforeCommit();
      }
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
      ofThread().end(transaction, failure == null ? STATUS_COMMITTED : STATUS_UNKNOWN);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
      ofThread().end(transaction, STATUS_ROLLED_BACK);
    }
  }
}
