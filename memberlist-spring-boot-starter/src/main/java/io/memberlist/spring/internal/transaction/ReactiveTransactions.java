package io.memberlist.spring.internal.transaction;

import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;

/** Finds the reactive transaction whose operator is running on the calling thread. */
final class ReactiveTransactions {

  private static final TransactionExecutionListener LISTENER = new Savepoints();

  private ReactiveTransactions() {}

  static @Nullable HeldTasks current() {
    var context = ReactorScope.current();
    if (context == null) {
      return null;
    }
    // The operators of one transaction may run on several threads, and Spring's set has no lock.
    synchronized (context) {
      var manager = new TransactionSynchronizationManager(context);
      if (!manager.isActualTransactionActive() || !manager.isSynchronizationActive()) {
        return null;
      }
      for (var each : manager.getSynchronizations()) {
        if (each instanceof Synchronization own) {
          return own.tasks;
        }
      }
      var tasks = new HeldTasks();
      manager.registerSynchronization(new Synchronization(tasks));
      return tasks;
    }
  }

  /** Notes the start of a nested transaction, for which Spring calls no listener. */
  static void begun(TransactionExecution transaction) {
    var tasks = transaction.isNested() ? current() : null;
    if (tasks != null) {
      tasks.savepoint(transaction);
    }
  }

  static void watch(ConfigurableTransactionManager manager) {
    if (!manager.getTransactionExecutionListeners().contains(LISTENER)) {
      manager.addListener(LISTENER);
    }
  }

  private record Synchronization(HeldTasks tasks) implements TransactionSynchronization, Ordered {

    /** What a transaction has published precedes what its after-commit listeners publish. */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
      return Mono.fromRunnable(tasks::beforeCommit);
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
      return Mono.fromRunnable(() -> tasks.complete(status));
    }
  }

  /** Spring tells a reactive synchronization nothing about nested transactions. */
  private static final class Savepoints implements TransactionExecutionListener {

    @Override
    public void beforeRollback(TransactionExecution transaction) {
      var tasks = transaction.isNested() ? current() : null;
      if (tasks != null) {
        tasks.rollBackTo(transaction);
      }
    }
  }
}
