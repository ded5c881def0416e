package io.memberlist.spring.internal.reactor;

import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Mono;

/** Finds the reactive transaction whose operator is running on the calling thread. */
final class ReactiveTransactions {

  private static final TransactionExecutionListener LISTENER = new Listener();

  /** Limits the search along a chain of subscribers, in case other libraries create a cycle. */
  private static final int MOST_HOOKS = 32;

  private ReactiveTransactions() {}

  static @Nullable FollowedTransaction current() {
    var scope = ScopedSubscriber.CURRENT.get();
    return scope == null || ScopeFrames.isWithinSink() ? null : scope.followed();
  }

  static @Nullable FollowedTransaction follow(TransactionContext context) {
    // A transaction's operators may run on several threads, and Spring's set of synchronizations is
    // not thread-safe.
    synchronized (context) {
      var followed = registered(context);
      var all = context.getSynchronizations();
      if (followed == null && all != null && context.isActualTransactionActive()) {
        followed = new FollowedTransaction(ReactorHooks.newObserver());
        all.add(new Synchronization(followed));
      }
      return followed;
    }
  }

  /**
   * Returns the transaction if it is already tracked, or null. Unlike {@link #follow}, this never
   * starts tracking. It is therefore safe while Spring resumes a transaction, when a tracked one
   * briefly looks untracked.
   */
  static @Nullable FollowedTransaction registered(TransactionContext context) {
    synchronized (context) {
      // Read the set directly: TransactionSynchronizationManager would copy and sort it each time.
      var all = context.getSynchronizations();
      if (all != null && context.isActualTransactionActive()) {
        for (var each : all) {
          if (each instanceof Synchronization own) {
            return own.followed;
          }
        }
      }
      return null;
    }
  }

  /**
   * Tracks a new transaction, and reports a savepoint if it is nested. A listener could not do
   * this, because Spring calls none when a nested transaction begins.
   */
  static void begun(TransactionContext context, TransactionExecution transaction) {
    var followed = transaction.isNewTransaction() ? follow(context) : null;
    if (followed != null && transaction.isNested()) {
      followed.observer.savepoint(transaction);
    }
  }

  /**
   * Listens to the transaction managers that are beans or belong to a {@code TransactionalOperator}
   * bean. A native image cannot find others.
   */
  static void watch(ListableBeanFactory beans) {
    beans
        .getBeansOfType(ReactiveTransactionManager.class, false, false)
        .values()
        .forEach(ReactiveTransactions::listen);
    for (var operator : beans.getBeansOfType(TransactionalOperator.class, false, false).values()) {
      listen(Fields.read(operator, ReactiveTransactionManager.class));
    }
  }

  /**
   * Listens to the transaction manager that created a subscriber, even if the manager is not a
   * bean. Spring's managers call {@code flatMap} with lambdas that capture the manager, so it is
   * read from the subscriber's lambda. The search skips subscribers inserted by other hooks, such
   * as Reactor's debug mode.
   */
  static void watchManagerOf(Subscriber<?> subscriber) {
    Object step = subscriber;
    for (int i = 0; step != null && i < MOST_HOOKS; i++, step = next(step)) {
      var function = Fields.read(step, Function.class);
      if (function != null) {
        listen(Fields.read(function, AbstractReactiveTransactionManager.class));
        return;
      }
    }
  }

  /**
   * Returns the downstream subscriber, if known. Returns null for a {@link ScopedSubscriber},
   * because that calls {@link #watchManagerOf} itself.
   */
  private static @Nullable Object next(Object subscriber) {
    if (subscriber instanceof ScopedSubscriber) {
      return null;
    }
    if (subscriber instanceof Scannable known) {
      return known.scanUnsafe(Scannable.Attr.ACTUAL);
    }
    var actual = Fields.read(subscriber, CoreSubscriber.class);
    return actual != null ? actual : Fields.read(subscriber, Subscriber.class);
  }

  /** Adds the listener to a manager. Copies the list, because other threads may be reading it. */
  private static void listen(@Nullable ReactiveTransactionManager candidate) {
    if (candidate instanceof ConfigurableTransactionManager manager
        && !manager.getTransactionExecutionListeners().contains(LISTENER)) {
      var listeners = new CopyOnWriteArrayList<>(manager.getTransactionExecutionListeners());
      listeners.addIfAbsent(LISTENER);
      manager.setTransactionExecutionListeners(listeners);
    }
  }

  private record Synchronization(FollowedTransaction followed)
      implements TransactionSynchronization, PriorityOrdered {

    /**
     * Runs first, so that a transaction's events are sent before those of after-commit listeners.
     */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
      return Mono.fromRunnable(followed.observer::beforeCommit);
    }

    /**
     * Reports the commit without waiting for {@code afterCompletion}, which Spring skips if another
     * {@code afterCommit} callback fails. This also sends the transaction's events before any that
     * those callbacks publish.
     */
    @Override
    public Mono<Void> afterCommit() {
      return Mono.fromRunnable(() -> followed.completeIfDecisive(STATUS_COMMITTED));
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
      return Mono.fromRunnable(() -> followed.observer.complete(status));
    }
  }

  /**
   * Detects the database commit, and the rollback of a nested transaction. A reactive
   * synchronization cannot, because Spring tells it nothing about nested or participating
   * transactions.
   */
  private static final class Listener implements TransactionExecutionListener {

    @Override
    public void beforeCommit(TransactionExecution transaction) {
      var followed = transaction.isNested() ? null : current();
      if (followed != null) {
        followed.beforeDecisiveCommit();
      }
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
      var followed = transaction.isNested() ? current() : null;
      if (followed != null) {
        followed.observer.rollBackTo(transaction);
      }
    }
  }
}
