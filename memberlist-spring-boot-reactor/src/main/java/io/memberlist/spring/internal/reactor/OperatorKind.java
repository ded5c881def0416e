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
 * How closely an operator of Reactor has to be followed. Its classes are not public, so they are
 * known by name; an unknown one is followed in full.
 */
enum OperatorKind {
  /** A constant, whose type Reactor relies on. */
  SCALAR,

  /**
   * A sink, a group or a connectable publisher, which somebody else's signals drive. Reactor relies
   * on its type, or calls no hook when it is made.
   */
  HOT,

  /** Kotlin's {@code Flow} as a {@code Flux}, for which no hook is called when it is made. */
  FLOW,

  /** An entry that may start a coroutine, in an application that has Kotlin. */
  BUILDER,

  /** The rails of a {@code ParallelFlux}, which only Reactor can wrap. */
  PARALLEL,

  /**
   * Reactor merges a chain of these into one operator, but only if nothing stands between them. A
   * loop such as {@code all = all.then(save(row))} would otherwise overflow the stack.
   */
  FLATTENED,

  /** It only reacts to the signals of its neighbours, and runs no code when it is subscribed. */
  PASSING,

  /** It runs a function when it is subscribed. Reactor calls a series of these in a loop. */
  CALLABLE,

  /** An entry that cleans up a resource on a signal that no hook has seen. */
  USING,

  /** It may run code when it is subscribed, or be resumed by a thread or by another pipeline. */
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
   * Returns the kind of an assembled operator, whatever later hooks and Reactor's debug mode have
   * put around it. One that was assembled before the starter's hooks, as in a bean's constructor,
   * lacks its wrapper and counts as {@link #HOT}.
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

  /** Returns whether a signal can leave such a source before a transaction has been bound. */
  boolean isUnwrapped() {
    return this == HOT || this == FLOW || this == FLATTENED;
  }
}
