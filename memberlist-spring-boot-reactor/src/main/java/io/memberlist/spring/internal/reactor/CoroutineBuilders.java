package io.memberlist.spring.internal.reactor;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;
import reactor.core.CorePublisher;
import reactor.core.Scannable;
import reactor.core.publisher.Flux;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Keeps a coroutine started by {@code mono}, {@code flux} or {@code Flow.asFlux} in its
 * subscriber's transaction. Spring uses these builders to run suspending functions and flows in
 * reactive transactions.
 *
 * <p>Coroutines have no hook, so this class recreates the publisher with a coroutine context that
 * binds the transaction to the thread on each resumption. Kotlin is optional, so it is called by
 * reflection.
 */
final class CoroutineBuilders {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final String REACTOR = "reactor.core.publisher.";
  private static final String PACKAGE = "kotlinx.coroutines.reactor.";
  private static final String MONO = "kotlinx.coroutines.reactor.MonoKt";
  private static final String FLUX = "kotlinx.coroutines.reactor.FluxKt";
  private static final String FLOW = "kotlinx.coroutines.reactor.ReactorFlowKt";
  private static final @Nullable ClassLoader LOADER = CoroutineBuilders.class.getClassLoader();

  static final boolean PRESENT = ClassUtils.isPresent(MONO, LOADER);

  private static final ThreadLocal<Boolean> REBUILDING = ThreadLocal.withInitial(() -> false);
  private static final AtomicBoolean warned = new AtomicBoolean();
  private static final AtomicBoolean warnedOfOperator = new AtomicBoolean();

  private CoroutineBuilders() {}

  static boolean declares(Class<?> type) {
    return type.getName().startsWith(PACKAGE);
  }

  /** Returns whether a Reactor operator of this type may start a coroutine. */
  static boolean mayStartOne(Class<?> type) {
    return PRESENT
        && type.getName()
            .matches(
                ".*\\.(MonoCreate|FluxSource|FluxDefer.*|FluxContextWriteRestoringThreadLocals)");
  }

  /**
   * Returns whether this thread is inside {@link #rebuild}. An operator created there needs no
   * wrapper, because it replaces one that is already wrapped.
   */
  static boolean isRebuilding() {
    return REBUILDING.get();
  }

  /**
   * Recreates a source so that any coroutine it starts runs in the transaction of {@code scope}.
   * Returns the original if that is unnecessary or fails.
   */
  static CorePublisher<Object> rebuild(
      CorePublisher<Object> source, @Nullable ScopedSubscriber scope) {
    REBUILDING.set(true);
    try {
      return build(source, scope);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      if (scope != null && !warned.getAndSet(true)) {
        log.warn(
            "In a native image, or with this version of kotlinx.coroutines, a cluster event that"
                + " a coroutine publishes may not wait for its transaction. Publish it in a"
                + " suspending @Transactional function, or await a Mono.fromRunnable that does: {}",
            e.toString());
      }
      return source;
    } finally {
      REBUILDING.set(false);
    }
  }

  @SuppressWarnings("unchecked")
  private static CorePublisher<Object> build(
      CorePublisher<Object> source, @Nullable ScopedSubscriber scope)
      throws ReflectiveOperationException {
    var parent = ReactorInternals.parent(source);
    return switch (source.getClass().getName()) {
      case REACTOR + "MonoCreate" -> build(source, argument(source, Consumer.class), scope);
      case REACTOR + "FluxSource" -> build(source, parent, scope);
      case REACTOR + "FluxDefer" -> {
        Supplier<Publisher<Object>> supplier = argument(source, Supplier.class);
        yield scope == null ? source : Flux.defer(() -> wrapIfFlow(supplier.get()));
      }
      case REACTOR + "FluxDeferContextual" -> {
        Function<ContextView, Publisher<Object>> factory = argument(source, Function.class);
        yield scope == null
            ? source
            : Flux.deferContextual(context -> wrapIfFlow(factory.apply(context)));
      }
      // Automatic context propagation wraps non-Reactor publishers in this operator before the
      // hooks see them.
      case REACTOR + "FluxContextWriteRestoringThreadLocals" ->
          parent instanceof Flux<Object> flux
                  && build(flux, scope) instanceof Flux<Object> built
                  && built != flux
              ? built.contextWrite((Function<Context, Context>) argument(source, Function.class))
              : source;
      default -> build(source, source, scope);
    };
  }

  private static CorePublisher<Object> build(
      CorePublisher<Object> source, @Nullable Object arguments, @Nullable ScopedSubscriber scope)
      throws ReflectiveOperationException {
    return arguments != null && declares(arguments.getClass())
        ? Kotlin.build(arguments, scope)
        : source;
  }

  private static Publisher<Object> wrapIfFlow(@Nullable Publisher<Object> source) {
    return Entries.wrapIfFlow(
        Objects.requireNonNull(source, "The Publisher returned by the supplier is null"));
  }

  /** Warns, once, that an operator bypasses the hooks when it subscribes to a {@code Flow}. */
  static void bypassedBy(Publisher<?> operator) {
    if (!warnedOfOperator.getAndSet(true)) {
      log.warn(
          "A cluster event that is published in a Flow may not wait for its transaction if {}"
              + " directly follows asFlux(); put hide() between them",
          Scannable.from(operator).stepName());
    }
  }

  private static <T> T argument(Object arguments, Class<T> type) throws NoSuchFieldException {
    var value = Fields.read(arguments, type);
    if (value == null) {
      throw new NoSuchFieldException(type.getName() + " in " + arguments.getClass().getName());
    }
    return value;
  }

  /**
   * Extends a coroutine context so that {@code scope}'s transaction is bound to the thread whenever
   * the coroutine runs.
   */
  static Object withScope(Object context, @Nullable ScopedSubscriber scope)
      throws ReflectiveOperationException {
    return Kotlin.PLUS.invoke(
        context, Kotlin.ELEMENT.invoke(null, ScopedSubscriber.CURRENT, scope));
  }

  /** Calls Kotlin by reflection. Loaded only when a coroutine first needs it. */
  private static final class Kotlin {
    static final Class<?> CONTEXT = type("kotlin.coroutines.CoroutineContext");
    static final Class<?> BLOCK = type("kotlin.jvm.functions.Function2");
    static final Class<?> VALUES = type("kotlinx.coroutines.flow.Flow");
    static final Method PLUS = ClassUtils.getMethod(CONTEXT, "plus", CONTEXT);
    static final Method ELEMENT =
        ClassUtils.getMethod(
            type("kotlinx.coroutines.ThreadContextElementKt"),
            "asContextElement",
            ThreadLocal.class,
            Object.class);
    static final Method NEW_MONO = ClassUtils.getMethod(type(MONO), "mono", CONTEXT, BLOCK);
    static final Method NEW_FLUX = ClassUtils.getMethod(type(FLUX), "flux", CONTEXT, BLOCK);
    static final Method AS_FLUX = ClassUtils.getMethod(type(FLOW), "asFlux", VALUES, CONTEXT);

    private static Class<?> type(String name) {
      return ClassUtils.resolveClassName(name, LOADER);
    }

    @SuppressWarnings("unchecked")
    static CorePublisher<Object> build(Object arguments, @Nullable ScopedSubscriber scope)
        throws ReflectiveOperationException {
      var context = withScope(argument(arguments, CONTEXT), scope);
      if (arguments instanceof Flux) {
        return (CorePublisher<Object>) AS_FLUX.invoke(null, argument(arguments, VALUES), context);
      }
      var builder = arguments instanceof Consumer ? NEW_MONO : NEW_FLUX;
      return (CorePublisher<Object>) builder.invoke(null, context, argument(arguments, BLOCK));
    }
  }
}
