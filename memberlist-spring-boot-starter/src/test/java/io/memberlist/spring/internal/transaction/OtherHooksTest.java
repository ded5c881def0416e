package io.memberlist.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Fuseable;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/** Tracing libraries and Reactor's debug mode wrap every operator too. */
class OtherHooksTest {

  private static final String HOOK = "tracing";

  private record Tracing(CoreSubscriber<Object> actual) implements CoreSubscriber<Object> {
    @Override
    public Context currentContext() {
      return actual.currentContext();
    }

    @Override
    public void onSubscribe(Subscription subscription) {
      actual.onSubscribe(subscription);
    }

    @Override
    public void onNext(Object value) {
      actual.onNext(value);
    }

    @Override
    public void onError(Throwable failure) {
      actual.onError(failure);
    }

    @Override
    public void onComplete() {
      actual.onComplete();
    }
  }

  private static void trace() {
    Function<? super Publisher<Object>, ? extends Publisher<Object>> lift =
        Operators.lift(
            source -> !(source instanceof Fuseable.ScalarCallable),
            (source, actual) -> new Tracing(actual));
    Hooks.onEachOperator(HOOK, lift);
    Hooks.onLastOperator(HOOK, lift);
  }

  @AfterEach
  void reset() {
    Hooks.resetOnEachOperator(HOOK);
    Hooks.resetOnLastOperator(HOOK);
    Hooks.resetOnOperatorDebug();
  }

  @Test
  void anEarlierHookKeepsWorkingBesideAndAfterThoseOfTheStarter() {
    var seen = new AtomicInteger();
    UnaryOperator<Publisher<Object>> counting =
        source -> {
          seen.incrementAndGet();
          return source;
        };
    Hooks.onEachOperator(HOOK, counting);
    Hooks.onLastOperator(HOOK, counting);

    var hooks = new HookedTransactions();
    Mono.just(1).subscribe(one -> {}, null, null);
    int beside = seen.getAndSet(0);
    hooks.close();
    Mono.just(1).subscribe(one -> {}, null, null);

    assertThat(beside).isEqualTo(seen.get()).isEqualTo(2);
  }

  @Nested
  class Earlier {
    @BeforeEach
    void hook() {
      trace();
    }

    @Nested
    class WithSinks extends SinksInTransactionsTest {}

    @Nested
    class WithOperators extends ReactiveTransactionsTest {}
  }

  @Nested
  class LaterWithSinks extends SinksInTransactionsTest {
    @BeforeEach
    void hook() {
      trace();
    }
  }

  @Nested
  class LaterWithOperators extends ReactiveTransactionsTest {
    @BeforeEach
    void hook() {
      trace();
    }
  }

  @Nested
  class DebugMode {
    @BeforeEach
    void hook() {
      Hooks.onOperatorDebug();
    }

    @Nested
    class WithSinks extends SinksInTransactionsTest {}

    @Nested
    class WithOperators extends ReactiveTransactionsTest {}
  }
}
