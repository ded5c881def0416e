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
 * Binds the downstream subscriber's transaction to the thread while forwarding each signal, or
 * clears the binding if there is none. It implements {@code QueueSubscription} but refuses fusion,
 * because polled values would bypass it.
 */
class ScopedSubscriber implements CoreSubscriber<Object>, Fuseable.QueueSubscription<Object> {

  /** The subscriber whose transaction is bound to this thread, or null if none is bound. */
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

  /** Returns this subscriber's transaction, tracking it if necessary, or null if there is none. */
  @Nullable FollowedTransaction followed() {
    var followed = endedIn;
    return followed != null || transaction == null
        ? followed
        : ReactiveTransactions.follow(transaction);
  }

  /**
   * Remembers the transaction before a signal such as {@code onComplete} ends it. Code may still
   * publish an event afterwards, in {@code doFinally} or because it keeps running after a time-out.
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
        // Retry: Spring changes its synchronizations without a lock, and the signal must not fail.
      }
    }
    return null;
  }

  /**
   * Returns whether Spring is about to report the transaction's outcome: it has cleared the
   * synchronizations, but the transaction is still active. {@link #onError} can see this state if
   * the pipeline has handled the error and a database driver's thread is already completing the
   * transaction.
   */
  private boolean isAboutToReportOutcome() {
    return transaction != null
        && transaction.getSynchronizations() == null
        && transaction.isActualTransactionActive();
  }

  /** Returns the value to store in {@link #CURRENT}: this, or null without a transaction. */
  @Nullable ScopedSubscriber scope() {
    return transaction == null ? null : this;
  }

  /**
   * Binds the transaction to the thread, and returns the previous binding for {@link #restore}. A
   * single method that took a lambda would triple a pipeline's stack depth.
   */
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

  /**
   * Subscribes to an operator with the transaction bound. With {@code alsoBefore}, also tries to
   * bind it for signals from the operator's source.
   */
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
      // If a commit fails with a checked exception, Spring drops the synchronizations without
      // calling them, so report the outcome here. Check isCommitting() first, because a suspended
      // transaction has no synchronizations either.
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
