package io.memberlist.spring.internal.reactor;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;

/**
 * Inserts wrappers between operators and their sources by reflection, as Reactor has no API for it.
 */
final class ReactorInternals {

  private static final @Nullable Method SUBSCRIBE_OR_RETURN =
      operatorMethod("subscribeOrReturn", CoreSubscriber.class);

  private ReactorInternals() {}

  private static @Nullable Method operatorMethod(String name, Class<?>... parameters) {
    try {
      var method =
          ClassUtils.forName(
                  "reactor.core.publisher.OptimizableOperator", Mono.class.getClassLoader())
              .getMethod(name, parameters);
      method.setAccessible(true);
      return method;
    } catch (ReflectiveOperationException | RuntimeException e) {
      LoggerFactory.getLogger("io.memberlist.spring.cluster")
          .warn(
              "With this version of Reactor, a cluster event that is published in the first"
                  + " operator after a sink or a Flow may not wait for its transaction; put hide()"
                  + " before that operator: {}",
              e.toString());
      return null;
    }
  }

  @SuppressWarnings("unchecked")
  static @Nullable Publisher<Object> parent(Publisher<?> operator) {
    if (operator.getClass().getName().equals("reactor.core.publisher.MonoDelayUntil")) {
      return Fields.read(operator, Mono.class);
    }
    return operator instanceof Scannable scannable
            && scannable.scanUnsafe(Scannable.Attr.PARENT) instanceof Publisher<?> parent
        ? (Publisher<Object>) parent
        : null;
  }

  /**
   * Subscribes to an operator so that its source passes through the {@code onLastOperator} hook,
   * which Reactor would skip. Returns false, and does nothing, if the operator does not support
   * that.
   */
  @SuppressWarnings("unchecked")
  static boolean subscribeThroughHook(Publisher<Object> operator, CoreSubscriber<Object> actual) {
    if (SUBSCRIBE_OR_RETURN == null
        || !SUBSCRIBE_OR_RETURN.getDeclaringClass().isInstance(operator)) {
      return false;
    }
    try {
      var subscriber = (Subscriber<Object>) SUBSCRIBE_OR_RETURN.invoke(operator, actual);
      if (subscriber != null) {
        Objects.requireNonNull(parent(operator)).subscribe(subscriber);
      } else if (ScopedSubscriber.isNeededBy(actual)
          && OperatorKind.ofParent(operator) == OperatorKind.FLOW) {
        CoroutineBuilders.bypassedBy(operator);
      }
    } catch (InvocationTargetException e) {
      Operators.reportThrowInSubscribe(actual, Objects.requireNonNullElse(e.getCause(), e));
    } catch (IllegalAccessException e) {
      return false;
    }
    return true;
  }

  /**
   * Wraps an operator's source in place if it is a Kotlin {@code Flow}. This is needed because
   * operators such as {@code subscribeOn} and {@code retry} bypass the hooks when they subscribe.
   * There are too many such operators to recreate each instead.
   */
  static Publisher<Object> withWrappedFlow(Publisher<Object> operator) {
    var flow = CoroutineBuilders.PRESENT ? parent(operator) : null;
    if (flow != null && OperatorKind.ofAssembled(flow) == OperatorKind.FLOW) {
      var source = ReflectionUtils.findField(operator.getClass(), "source", Flux.class);
      try {
        if (source != null && source.trySetAccessible() && flow.equals(source.get(operator))) {
          source.set(operator, Entries.wrapIfFlow(flow));
        }
      } catch (IllegalAccessException e) {
        // The Flow stays unwrapped. Subscribing in a transaction may then log a warning.
      }
    }
    return operator;
  }

  /**
   * Recreates a {@code Mono.zip} with wrapped sources, so that its combinator runs in the
   * transaction. {@code zip} itself calls no hook for its sources.
   */
  @SuppressWarnings("unchecked")
  static Publisher<Object> withWrappedSources(Publisher<Object> operator) {
    if (!operator.getClass().getName().endsWith(".MonoZip")) {
      return operator;
    }
    Mono<?>[] array = Fields.read(operator, Mono[].class);
    if (array != null && Arrays.stream(array).noneMatch(ReactorInternals::isUnwrapped)) {
      return operator;
    }
    Iterable<Mono<?>> iterable = Fields.read(operator, Iterable.class);
    Function<Object[], Object> zipper = Fields.read(operator, Function.class);
    var delayError = Fields.read(operator, boolean.class);
    if (zipper == null || delayError == null) {
      return operator;
    }
    if (array != null) {
      var sources = Arrays.stream(array).map(ReactorInternals::wrapped).toArray(Mono<?>[]::new);
      return delayError ? Mono.zipDelayError(zipper, sources) : Mono.zip(zipper, sources);
    }
    if (iterable == null || iterable instanceof Wrapped) {
      return operator;
    }
    var sources = new Wrapped(iterable);
    return delayError ? Mono.zipDelayError(sources, zipper) : Mono.zip(sources, zipper);
  }

  private static boolean isUnwrapped(@Nullable Mono<?> source) {
    return source != null && OperatorKind.ofAssembled(source).isUnwrapped();
  }

  @SuppressWarnings("unchecked")
  private static Mono<?> wrapped(Mono<?> source) {
    return isUnwrapped(source)
        ? (Mono<?>) Entries.wrap((Mono<Object>) source, OperatorKind.ENTRY)
        : source;
  }

  private record Wrapped(Iterable<Mono<?>> sources) implements Iterable<Mono<?>> {

    @Override
    public Iterator<Mono<?>> iterator() {
      return StreamSupport.stream(sources.spliterator(), false)
          .<Mono<?>>map(ReactorInternals::wrapped)
          .iterator();
    }
  }
}
