package io.memberlist.spring.internal.reactor;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoOperator;

/**
 * Wraps operators so that their signals run with the subscriber's transaction bound to the thread.
 * Unlike wrappers from {@code Operators.lift}, these also bind it while subscribing.
 */
final class Entries {

  private Entries() {}

  static Publisher<Object> wrap(Publisher<Object> source, OperatorKind kind) {
    if (source instanceof Mono<Object> mono) {
      return new MonoEntry(mono, kind);
    }
    return source instanceof Flux<Object> flux ? new FluxEntry(flux, kind) : source;
  }

  /**
   * Wraps the result of Kotlin's {@code Flow.asFlux()}, with or without a {@code checkpoint()}
   * after it. Returns other sources unchanged.
   */
  static Publisher<Object> wrapIfFlow(Publisher<Object> source) {
    if (OperatorKind.ofAssembled(source) != OperatorKind.FLOW) {
      return source;
    }
    boolean itself = OperatorKind.of(source) == OperatorKind.FLOW;
    return wrap(source, itself ? OperatorKind.FLOW : OperatorKind.PASSING);
  }

  /** Returns whether a publisher is a wrapper around a source like {@code Mono.fromCallable}. */
  static boolean isCallable(Publisher<?> source) {
    return (source instanceof MonoEntry mono && mono.kind == OperatorKind.CALLABLE)
        || (source instanceof FluxEntry flux && flux.kind == OperatorKind.CALLABLE);
  }

  private static void subscribe(
      CorePublisher<Object> source,
      OperatorKind kind,
      OperatorKind parent,
      CoreSubscriber<Object> actual) {
    if (kind == OperatorKind.CALLABLE && CallableSteps.isChain(actual)) {
      CallableSteps.subscribe(source, actual);
      return;
    }
    boolean driven = parent == OperatorKind.HOT || parent == OperatorKind.FLOW;
    if (kind == OperatorKind.PASSING && !driven && !ScopedSubscriber.isNeededBy(actual)) {
      source.subscribe(actual);
      return;
    }
    var scoped = new ScopedSubscriber(actual);
    if (kind == OperatorKind.BUILDER || kind == OperatorKind.FLOW) {
      scoped.subscribeTo(CoroutineBuilders.rebuild(source, scoped.scope()), false);
    } else {
      scoped.subscribeTo(
          source, parent == OperatorKind.FLOW || (parent.isUnwrapped() && scoped.scope() != null));
    }
  }

  /**
   * Delegates a {@code Scannable} query to the wrapped operator. Otherwise automatic context
   * propagation would treat the wrapper as a non-Reactor publisher and wrap it again.
   */
  @SuppressWarnings("rawtypes")
  private static @Nullable Object scan(Publisher<?> source, Scannable.Attr key) {
    return Scannable.from(source).scanUnsafe(key);
  }

  @SuppressWarnings("rawtypes")
  private static final class MonoEntry extends MonoOperator<Object, Object> {
    final OperatorKind kind;
    private final OperatorKind parent;
    private final Mono<Object> mono;

    MonoEntry(Mono<Object> mono, OperatorKind kind) {
      super(mono);
      this.mono = mono;
      this.parent = OperatorKind.ofParent(mono);
      this.kind = kind;
    }

    @Override
    public void subscribe(CoreSubscriber<Object> actual) {
      Entries.subscribe(mono, kind, parent, actual);
    }

    /**
     * Delegates to the wrapped {@code Mono}. The inherited method fails on a non-blocking thread,
     * whereas some sources, such as {@code Mono.fromCallable}, allow the call there.
     */
    @Override
    public @Nullable Object block() {
      return mono.block();
    }

    @Override
    public @Nullable Object block(Duration timeout) {
      return mono.block(timeout);
    }

    @Override
    public @Nullable Object scanUnsafe(Attr key) {
      return Entries.scan(mono, key);
    }
  }

  @SuppressWarnings("rawtypes")
  private static final class FluxEntry extends FluxOperator<Object, Object> {
    final OperatorKind kind;
    private final OperatorKind parent;
    private final Flux<Object> flux;

    FluxEntry(Flux<Object> flux, OperatorKind kind) {
      super(flux);
      this.flux = flux;
      this.parent = OperatorKind.ofParent(flux);
      this.kind = kind;
    }

    @Override
    public void subscribe(CoreSubscriber<Object> actual) {
      Entries.subscribe(flux, kind, parent, actual);
    }

    @Override
    public @Nullable Object scanUnsafe(Attr key) {
      return Entries.scan(flux, key);
    }
  }
}
