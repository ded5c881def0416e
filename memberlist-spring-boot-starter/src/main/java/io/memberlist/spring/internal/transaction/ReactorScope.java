package io.memberlist.spring.internal.transaction;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionContext;
import reactor.core.CoreSubscriber;
import reactor.core.Fuseable;
import reactor.core.Scannable;
import reactor.core.publisher.ConnectableFlux;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.core.publisher.GroupedFlux;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoOperator;
import reactor.core.publisher.Operators;
import reactor.core.publisher.ParallelFlux;
import reactor.core.publisher.Sinks;
import reactor.util.context.Context;

/**
 * Binds a reactive transaction to the thread while one of its operators runs. The transaction lives
 * in the subscriber's context, which a plain method call inside a lambda has no other way to reach.
 *
 * <p>Outside a transaction, the usual operators run as they would without the hook. Only those at
 * which a signal can enter a pipeline are followed, because a pool or a shared {@code Mono} may
 * resume them on the stack of somebody else's transaction.
 */
final class ReactorScope {

  private static final String HOOK = ReactorScope.class.getName();
  private static final ThreadLocal<@Nullable TransactionContext> CURRENT = new ThreadLocal<>();

  private static final Function<? super Publisher<Object>, ? extends Publisher<Object>> ALWAYS =
      Operators.liftPublisher((source, actual) -> new Scoped(actual));

  private static final Function<? super Publisher<Object>, ? extends Publisher<Object>>
      IN_TRANSACTION =
          Operators.liftPublisher(
              (source, actual) ->
                  actual.currentContext().hasKey(TransactionContext.class)
                      ? new Scoped(actual)
                      : actual);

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

  /** Returns the variable that a coroutine has to set whenever it resumes. */
  static ThreadLocal<@Nullable TransactionContext> variable() {
    return CURRENT;
  }

  private static Publisher<Object> wrap(Publisher<Object> source) {
    // Reactor relies on the types of these sources. They run within their subscriber's scope.
    if (source instanceof Fuseable.ScalarCallable
        || source instanceof ConnectableFlux
        || source instanceof GroupedFlux) {
      return source;
    }
    if (source instanceof ParallelFlux) {
      return ALWAYS.apply(source);
    }
    return switch (OperatorKind.of(source)) {
      case FLATTENED -> source;
      case PASSING -> followsSink(source) ? ALWAYS.apply(source) : IN_TRANSACTION.apply(source);
      case ENTRY -> entry(source);
    };
  }

  /** Reactor calls no hook for a sink, so the operator after it is where its signals enter. */
  private static boolean followsSink(Publisher<Object> source) {
    var parent = Scannable.from(source).scanUnsafe(Scannable.Attr.PARENT);
    return parent instanceof Sinks.Empty || parent instanceof Sinks.Many;
  }

  /** Unlike a lifted operator, this one also binds the transaction while it subscribes. */
  private static Publisher<Object> entry(Publisher<Object> source) {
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

    /** Takes no lambda, whose frames would triple the stack that a pipeline needs. */
    private @Nullable TransactionContext bind() {
      var outer = CURRENT.get();
      if (outer != transaction) {
        CURRENT.set(transaction);
      }
      return outer;
    }

    private void restore(@Nullable TransactionContext outer) {
      if (outer != transaction) {
        CURRENT.set(outer);
      }
    }

    void subscribeTo(Publisher<Object> source) {
      var outer = bind();
      try {
        source.subscribe(this);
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
          ReactiveTransactions.begun(begun);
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
        actual.onError(failure);
      } finally {
        restore(outer);
      }
    }

    @Override
    public void onComplete() {
      var outer = bind();
      try {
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
}
