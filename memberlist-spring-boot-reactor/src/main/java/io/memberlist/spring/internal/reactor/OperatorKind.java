package io.memberlist.spring.internal.reactor;

import java.util.Set;
import java.util.concurrent.Callable;
import org.reactivestreams.Publisher;
import reactor.core.Fuseable;
import reactor.core.publisher.ConnectableFlux;
import reactor.core.publisher.Flux;
import reactor.core.publisher.GroupedFlux;
import reactor.core.publisher.ParallelFlux;
import reactor.core.publisher.Sinks;

/**
 * Classifies Reactor's operators by how the hooks must wrap them. Most operator classes are not
 * public, so those are matched by name; an unknown one counts as {@link #ENTRY}.
 */
enum OperatorKind {
  /** A constant such as {@code Mono.just}. It is not wrapped, because Reactor checks its type. */
  SCALAR,

  /**
   * A sink, grouped flux or connectable publisher, whose signals come from other code. It is not
   * wrapped at assembly, because Reactor relies on its type or calls no hook for it.
   */
  HOT,

  /** The result of Kotlin's {@code Flow.asFlux()}, which is created without calling a hook. */
  FLOW,

  /** An operator that may start a coroutine, if the application uses Kotlin. */
  BUILDER,

  /** A {@code ParallelFlux}, which can be wrapped only with Reactor's {@code Operators.lift}. */
  PARALLEL,

  /**
   * An operator such as {@code then}. It is usually not wrapped at assembly, so that Reactor can
   * merge a chain of them into one operator. Without merging, repeating {@code all =
   * all.then(save(row))} would overflow the stack.
   */
  FLATTENED,

  /**
   * A pass-through operator such as {@code map}, which only reacts to its neighbours' signals.
   * Outside a transaction, it usually need not be intercepted.
   */
  PASSING,

  /**
   * A source such as {@code Mono.fromCallable}, which runs a function on subscription. {@link
   * CallableSteps} runs a chain of these in a loop.
   */
  CALLABLE,

  /**
   * {@code using} or {@code usingWhen}, whose clean-up runs on a signal that bypasses the hooks.
   */
  USING,

  /**
   * Any other operator. It may run code on subscription, or be resumed by another thread or
   * pipeline.
   */
  ENTRY;

  private static final String PACKAGE = "reactor.core.publisher.";

  private static final Set<Class<?>> HOT_TYPES =
      Set.of(Sinks.Empty.class, Sinks.Many.class, GroupedFlux.class, ConnectableFlux.class);

  private static final Set<String> FLATTENED_NAMES =
      Set.of(
          "IgnoreThen",
          "DelayUntil",
          "ConcatArray",
          "Merge",
          "When",
          "Zip",
          "FirstWithSignal",
          "FirstWithValue");

  private static final Set<String> PASSING_NAMES =
      Set.of(
          "Array",
          "Collect",
          "CollectList",
          "ConcatMap",
          "ConcatMapNoPrefetch",
          "ContextWrite",
          "Count",
          "DefaultIfEmpty",
          "DoFinally",
          "DoOnEach",
          "Filter",
          "FlatMap",
          "FlatMapMany",
          "FlattenIterable",
          "Handle",
          "IgnoreElement",
          "IgnoreElements",
          "Iterable",
          "LimitRequest",
          "Map",
          "Next",
          "OnAssembly",
          "OnErrorResume",
          "OnErrorReturn",
          "Peek",
          "PeekTerminal",
          "Range",
          "Reduce",
          "ReduceSeed",
          "Single",
          "Skip",
          "SourceFlux",
          "SourceMono",
          "SwitchIfEmpty",
          "Take");

  private static final ClassValue<OperatorKind> KINDS =
      new ClassValue<>() {
        @Override
        protected OperatorKind computeValue(Class<?> type) {
          if (Fuseable.ScalarCallable.class.isAssignableFrom(type)) {
            return SCALAR;
          }
          if (HOT_TYPES.stream().anyMatch(hot -> hot.isAssignableFrom(type))) {
            return HOT;
          }
          if (ParallelFlux.class.isAssignableFrom(type)) {
            return PARALLEL;
          }
          if (!type.getName().startsWith(PACKAGE)) {
            return CoroutineBuilders.declares(type) && Flux.class.isAssignableFrom(type)
                ? FLOW
                : ENTRY;
          }
          if (CoroutineBuilders.mayStartOne(type)) {
            return BUILDER;
          }
          if (Callable.class.isAssignableFrom(type)) {
            return CALLABLE;
          }
          var name =
              type.getName().substring(PACKAGE.length()).replaceAll("^(Mono|Flux)|Fuseable$", "");
          if (name.startsWith("Using")) {
            return USING;
          }
          if (FLATTENED_NAMES.contains(name)) {
            return FLATTENED;
          }
          return PASSING_NAMES.contains(name) ? PASSING : ENTRY;
        }
      };

  private static final ClassValue<Boolean> HOOK_WRAPPERS =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return type.getName()
              .matches(PACKAGE + "(Mono|Flux)(Lift|LiftFuseable|OnAssembly|CallableOnAssembly)");
        }
      };

  static OperatorKind of(Publisher<?> operator) {
    return KINDS.get(operator.getClass());
  }

  /**
   * Returns an operator's kind, looking through the wrappers of other hooks and of Reactor's debug
   * mode. A Reactor operator of kind {@link #PASSING}, {@link #ENTRY}, {@link #BUILDER} or {@link
   * #USING} counts as {@link #HOT} if it lacks its wrapper because it was created before the hooks
   * were installed.
   */
  static OperatorKind ofAssembled(Publisher<?> operator) {
    if (HOOK_WRAPPERS.get(operator.getClass())) {
      return ReactorScope.hasLifted(operator) ? PASSING : ofParent(operator);
    }
    var kind = of(operator);
    return switch (kind) {
      case PASSING, ENTRY, BUILDER, USING ->
          operator.getClass().getName().startsWith(PACKAGE) ? HOT : kind;
      default -> kind;
    };
  }

  /** Returns the kind of an operator's source, and {@link #ENTRY} if it has none. */
  static OperatorKind ofParent(Publisher<?> operator) {
    var parent = ReactorInternals.parent(operator);
    return parent == null ? ENTRY : ofAssembled(parent);
  }

  /** Returns whether a source of this kind may emit without binding a transaction to the thread. */
  boolean isUnwrapped() {
    return this == HOT || this == FLOW || this == FLATTENED;
  }
}
