package io.memberlist.spring.internal.transaction;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionContext;
import reactor.core.CoreSubscriber;
import reactor.core.Fuseable;
import reactor.core.publisher.ConnectableFlux;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.core.publisher.GroupedFlux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoOperator;
import reactor.core.publisher.Operators;
import reactor.core.publisher.ParallelFlux;
import reactor.util.context.Context;

/**
 * Binds a reactive transaction to the thread while one of its operators runs. The transaction lives
 * in the subscriber's context, which a plain method call inside a lambda has no other way to reach.
 * Operators outside any transaction are wrapped too, because a connection pool may resume them on
 * the stack of somebody else's transaction.
 */
final class ReactorScope {

  private static final String HOOK = ReactorScope.class.getName();
  private static final ThreadLocal<@Nullable TransactionContext> CURRENT = new ThreadLocal<>();

  /** Reactor's hooks belong to the JVM, which several applications may share. */
  private static int users;

  private ReactorScope() {}

  static synchronized void install() {
    if (users++ == 0) {
      Hooks.onEachOperator(HOOK, ReactorScope::wrap);
    }
  }

  static synchronized void uninstall() {
    if (--users == 0) {
      Hooks.resetOnEachOperator(HOOK);
    }
  }

  static @Nullable TransactionContext current() {
    return CURRENT.get();
  }

  private static Publisher<Object> wrap(Publisher<Object> source) {
    // Reactor relies on the types of these sources. They run within their subscriber's scope.
    if (source instanceof Fuseable.ScalarCallable
        || source instanceof ConnectableFlux
        || source instanceof GroupedFlux) {
      return source;
    }
    if (source instanceof ParallelFlux) {
      return Operators.<Object, Object>liftPublisher((rails, actual) -> new Scoped(actual))
          .apply(source);
    }
    if (source instanceof Mono<Object> mono) {
      return new MonoOperator<Object, Object>(mono) {
        @Override
        public void subscribe(CoreSubscriber<Object> actual) {
          new Scoped(actual).subscribeTo(mono);
        }

        /** Some sources need not wait, and so allow this call on a thread that must not block. */
        @Override
        public @Nullable Object block() {
          return mono.block();
        }
      };
    }
    if (source instanceof Flux<Object> flux) {
      return new FluxOperator<Object, Object>(flux) {
        @Override
        public void subscribe(CoreSubscriber<Object> actual) {
          new Scoped(actual).subscribeTo(flux);
        }
      };
    }
    return source;
  }

  /** Claims to be fuseable and declines every fusion, since polled values would bypass it. */
  private static final class Scoped
      implements CoreSubscriber<Object>, Fuseable.QueueSubscription<Object> {

    private final CoreSubscriber<Object> actual;
    private final Context context;
    private final @Nullable TransactionContext transaction;
    private Subscription upstream = Operators.emptySubscription();

    Scoped(CoreSubscriber<Object> actual) {
      this.actual = actual;
      this.context = actual.currentContext();
      this.transaction = context.getOrDefault(TransactionContext.class, null);
    }

    private void within(Runnable signal) {
      var outer = CURRENT.get();
      if (outer == transaction) {
        signal.run();
        return;
      }
      CURRENT.set(transaction);
      try {
        signal.run();
      } finally {
        CURRENT.set(outer);
      }
    }

    void subscribeTo(Publisher<Object> source) {
      within(() -> source.subscribe(this));
    }

    @Override
    public Context currentContext() {
      return context;
    }

    @Override
    public void onSubscribe(Subscription subscription) {
      upstream = subscription;
      within(() -> actual.onSubscribe(this));
    }

    @Override
    public void onNext(Object value) {
      if (transaction != null && value instanceof GenericReactiveTransaction begun) {
        within(() -> ReactiveTransactions.begun(begun));
      }
      within(() -> actual.onNext(value));
    }

    @Override
    public void onError(Throwable failure) {
      within(() -> actual.onError(failure));
    }

    @Override
    public void onComplete() {
      within(actual::onComplete);
    }

    @Override
    public void request(long count) {
      within(() -> upstream.request(count));
    }

    @Override
    public void cancel() {
      within(upstream::cancel);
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
}
