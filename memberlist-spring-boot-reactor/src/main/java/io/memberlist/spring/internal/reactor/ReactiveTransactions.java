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

  /** Bounds a search through the subscribers of other libraries, which might form a circle. */
  private static final int MOST_HOOKS = 32;

  private ReactiveTransactions() {}

  static @Nullable FollowedTransaction current() {
    var scope = ScopedSubscriber.CURRENT.get();
    return scope == null || ScopeFrames.isWithinSink() ? null : scope.followed();
  }

  static @Nullable FollowedTransaction follow(TransactionContext context) {
    // The operators of one transaction may run on several threads, and Spring's set has no lock.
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

  /** Registers nothing, since Spring empties the set for a moment when it resumes a transaction. */
  static @Nullable FollowedTransaction registered(TransactionContext context) {
    synchronized (context) {
      // Spring's synchronization manager would copy and sort the set for each row of an import.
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

  /** Notes the start of a transaction. Spring calls no listener for a nested one. */
  static void begun(TransactionContext context, TransactionExecution transaction) {
    var followed = transaction.isNewTransaction() ? follow(context) : null;
    if (followed != null && transaction.isNested()) {
      followed.observer.savepoint(transaction);
    }
  }

  /** Listens to the managers of beans, which unlike the others can be found in a native image. */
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
   * Listens to a manager that is no bean. Each step of a manager is a {@code flatMap} over the
   * transaction's resources, whose function has captured the manager. Other hooks, such as that of
   * Reactor's debug mode, put their subscribers before it.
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

  /** A subscriber of the starter ends the search, since it will search itself. */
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

  /** Replaces the list of listeners, because transactions on other threads may be reading it. */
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

    /** What a transaction has published precedes what its after-commit listeners publish. */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
      return Mono.fromRunnable(followed.observer::beforeCommit);
    }

    /**
     * Does not wait for {@code afterCompletion}, which Spring skips if another {@code afterCommit}
     * fails. Those callbacks also run outside the transaction, and would publish first.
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

  /** Spring tells a reactive synchronization nothing about nested or joined transactions. */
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
