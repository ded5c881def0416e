package io.memberlist.spring.internal.transaction;

import java.util.Set;
import org.reactivestreams.Publisher;

/**
 * How closely an operator of Reactor has to be followed. Its classes are not public, so they are
 * known by name; an unknown one is followed in full.
 */
enum OperatorKind {
  /**
   * Reactor merges a chain of these into one operator, but only if nothing stands between them. A
   * loop such as {@code all = all.then(save(row))} would otherwise overflow the stack.
   */
  FLATTENED,

  /** It only reacts to the signals of its neighbours, and runs no code when it is subscribed. */
  PASSING,

  /** It may run code when it is subscribed, or be resumed by a thread or by another pipeline. */
  ENTRY;

  private static final String PACKAGE = "reactor.core.publisher.";

  private static final Set<String> FLATTENED_NAMES =
      Set.of(
          "IgnoreThen", "ConcatArray", "Merge", "When", "Zip", "FirstWithSignal", "FirstWithValue");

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
          if (!type.getName().startsWith(PACKAGE)) {
            return ENTRY;
          }
          var name =
              type.getName().substring(PACKAGE.length()).replaceAll("^(Mono|Flux)|Fuseable$", "");
          if (FLATTENED_NAMES.contains(name)) {
            return FLATTENED;
          }
          return PASSING_NAMES.contains(name) ? PASSING : ENTRY;
        }
      };

  static OperatorKind of(Publisher<?> operator) {
    return KINDS.get(operator.getClass());
  }
}
