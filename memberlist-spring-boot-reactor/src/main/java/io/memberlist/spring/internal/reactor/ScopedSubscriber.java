package io.memberlist.spring.internal.reactor;

import java.util.ConcurrentModificationException;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.Fuseable;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * Binds its subscriber's transaction, or the lack of one, to the thread while it passes a signal
 * on. It claims to be fuseable and declines every fusion, since polled values would bypass it.
 */
class ScopedSubscriber implements CoreSubscriber<Object>, Fuseable.QueueSubscription<Object> {

  /** The innermost subscriber on the thread's stack, or null if that has no transaction. */
  static final ThreadLocal<@Nullable ScopedSubscriber> CURRENT = new ThreadLocal<>();

  final CoreSubscriber<Object> actual;
  private final Context context;
  private final @Nullable TransactionContext transaction;
  private Subscription upstream = Operators.emptySubscription();
  private volatile @Nullable FollowedTransaction endedIn;

  ScopedSubscriber(CoreSubscriber<Object> actual) {
    this.actual = actual;
    this.context = actual.currentContext();
    this.transaction = context.getOrDefault(TransactionContext.class, null);
  }

  static boolean isNeededBy(CoreSubscriber<?> subscriber) {
    return subscriber.currentContext().hasKey(TransactionContext.class);
  }

  /** Returns the transaction to which the code around this subscriber belongs. */
  @Nullable FollowedTransaction followed() {
    var followed = endedIn;
    return followed != null || transaction == null
        ? followed
        : ReactiveTransactions.follow(transaction);
  }

  /**
   * Code may publish after the last signal has ended its transaction: a {@code doFinally}, or
   * cancelled code that runs on after a time-out.
   */
  private @Nullable FollowedTransaction rememberTransaction() {
    var followed = endedIn;
    if (followed == null) {
      followed = registered();
      endedIn = followed;
    }
    return followed;
  }

  private @Nullable FollowedTransaction registered() {
    while (transaction != null) {
      try {
        return ReactiveTransactions.registered(transaction);
      } catch (ConcurrentModificationException e) {
        // Spring's synchronizations have no lock, and a signal must not fail for that.
      }
    }
    return null;
  }

  /**
   * Spring also drops the synchronizations just before it tells them the outcome, but the
   * transaction is then still active. If the pipeline has handled an error, a driver's thread may
   * reach that point before the error's thread returns.
   */
  private boolean isAboutToReportOutcome() {
    return transaction != null
        && transaction.getSynchronizations() == null
        && transaction.isActualTransactionActive();
  }

  /** Returns the value of {@link #CURRENT} for the code around this subscriber. */
  @Nullable ScopedSubscriber scope() {
    return transaction == null ? null : this;
  }

  /** Takes no lambda, whose frames would triple the stack that a pipeline needs. */
  private @Nullable ScopedSubscriber bind() {
    var outer = CURRENT.get();
    if (outer != scope()) {
      CURRENT.set(scope());
    }
    return outer;
  }

  private void restore(@Nullable ScopedSubscriber outer) {
    if (outer != scope()) {
      CURRENT.set(outer);
    }
  }

  /** Subscribes to an operator; {@code alsoBefore} follows its source's signals to it as well. */
  void subscribeTo(CorePublisher<Object> operator, boolean alsoBefore) {
    var outer = bind();
    try {
      if (!alsoBefore || !ReactorInternals.subscribeThroughHook(operator, this)) {
        operator.subscribe(this);
      }
    } finally {
      restore(outer);
    }
  }

  @Override
  public Context currentContext() {
    return context;
  }

  @Override
  public void onSubscribe(Subscription subscription) {
    upstream = subscription;
    var outer = bind();
    try {
      actual.onSubscribe(this);
    } finally {
      restore(outer);
    }
  }

  @Override
  public void onNext(Object value) {
    var outer = bind();
    try {
      if (transaction != null && value instanceof GenericReactiveTransaction begun) {
        ReactiveTransactions.begun(transaction, begun);
      } else if (value instanceof TransactionSynchronizationManager) {
        ReactiveTransactions.watchManagerOf(actual);
      }
      actual.onNext(value);
    } finally {
      restore(outer);
    }
  }

  @Override
  public void onError(Throwable failure) {
    var outer = bind();
    try {
      var followed = rememberTransaction();
      actual.onError(failure);
      // Spring drops the synchronizations of a commit that fails with a checked exception.
      // Ask about the commit first: before it, a suspended transaction lacks them too.
      if (followed != null
          && followed.isCommitting()
          && followed != registered()
          && !isAboutToReportOutcome()) {
        followed.observer.complete(TransactionSynchronization.STATUS_UNKNOWN);
      }
    } finally {
      restore(outer);
    }
  }

  @Override
  public void onComplete() {
    var outer = bind();
    try {
      rememberTransaction();
      actual.onComplete();
    } finally {
      restore(outer);
    }
  }

  @Override
  public void request(long count) {
    var outer = bind();
    try {
      upstream.request(count);
    } finally {
      restore(outer);
    }
  }

  @Override
  public void cancel() {
    var outer = bind();
    try {
      rememberTransaction();
      upstream.cancel();
    } finally {
      restore(outer);
    }
  }

  @Override
  public int requestFusion(int mode) {
    return Fuseable.NONE;
  }

  @Override
  public @Nullable Object poll() {
    return null;
  }

  @Override
  public int size() {
    return 0;
  }

  @Override
  public boolean isEmpty() {
    return true;
  }

  @Override
  public void clear() {}
}
