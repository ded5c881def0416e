package io.memberlist.spring.internal.reactor;

import java.util.function.BiFunction;
import java.util.function.Function;
import org.reactivestreams.Publisher;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Operators;

/**
 * Binds a reactive transaction to the thread while one of its operators runs. The transaction is
 * stored in the subscriber's context, which a plain method call inside a lambda cannot otherwise
 * reach.
 *
 * <p>Outside a transaction, pass-through operators such as {@code map} usually run as they would
 * without the hooks. Most other operators are still intercepted, because a pool or a shared {@code
 * Mono} may resume them on a thread that is bound to another transaction.
 */
final class ReactorScope {

  private static final String HOOK = ReactorScope.class.getName();

  private static final Function<? super Publisher<Object>, ? extends Publisher<Object>> ALWAYS =
      Operators.liftPublisher((source, actual) -> new ScopedSubscriber(actual));

  private static final BiFunction<Publisher<?>, CoreSubscriber<Object>, CoreSubscriber<Object>>
      LIFTER =
          (source, actual) ->
              ScopedSubscriber.isNeededBy(actual) ? new ScopedSubscriber(actual) : actual;

  /** The value of {@code Scannable.Attr.LIFTER} on operators that {@link #LIFTER} wraps. */
  private static final String LIFTER_NAME = LIFTER.toString();

  @SuppressWarnings({"unchecked", "rawtypes"})
  private static final Function<? super Publisher<Object>, ? extends Publisher<Object>>
      IN_TRANSACTION = Operators.<Object, Object>liftPublisher((BiFunction) LIFTER);

  /** Counts installations, because all applications in a JVM share Reactor's hooks. */
  private static int users;

  private ReactorScope() {}

  static synchronized void install() {
    if (users++ == 0) {
      Hooks.onEachOperator(HOOK, ReactorScope::assembled);
      Hooks.onLastOperator(HOOK, ReactorScope::subscribed);
      HookOrder.putFirst(HOOK);
    }
  }

  static synchronized void uninstall() {
    if (--users == 0) {
      Hooks.resetOnEachOperator(HOOK);
      Hooks.resetOnLastOperator(HOOK);
    }
  }

  /** Returns whether an operator is the wrapper that {@link #IN_TRANSACTION} creates. */
  static boolean hasLifted(Publisher<?> operator) {
    return LIFTER_NAME.equals(Scannable.from(operator).scanUnsafe(Scannable.Attr.LIFTER));
  }

  private static Publisher<Object> assembled(Publisher<Object> source) {
    var kind = OperatorKind.of(source);
    return switch (kind) {
      case SCALAR, HOT -> source;
      case PARALLEL -> ALWAYS.apply(source);
      case FLATTENED ->
          followsUnwrapped(source)
              ? Entries.wrap(source, kind)
              : ReactorInternals.withWrappedSources(source);
      // Avoid Operators.lift under automatic context propagation, where Reactor restores all
      // thread-locals around each lifted operator.
      case PASSING ->
          followsUnwrapped(source) || Hooks.isAutomaticContextPropagationEnabled()
              ? Entries.wrap(source, kind)
              : IN_TRANSACTION.apply(source);
      case BUILDER, FLOW -> CoroutineBuilders.isRebuilding() ? source : Entries.wrap(source, kind);
      case USING -> {
        var rebuilt = Resources.rebuild(source);
        yield rebuilt != null ? rebuilt : Entries.wrap(source, kind);
      }
      case ENTRY -> Entries.wrap(ReactorInternals.withWrappedFlow(source), kind);
      case CALLABLE -> Entries.wrap(source, kind);
    };
  }

  private static boolean followsUnwrapped(Publisher<Object> source) {
    var parent = OperatorKind.ofParent(source);
    return parent == OperatorKind.SCALAR || parent.isUnwrapped();
  }

  /**
   * Wraps, on subscription, the sources that were not wrapped at assembly, except constants such as
   * {@code Mono.just}.
   */
  private static Publisher<Object> subscribed(Publisher<Object> source) {
    CallableSteps.beforeSubscribing(source);
    var kind = OperatorKind.ofAssembled(source);
    return switch (kind) {
      case HOT -> Entries.wrap(source, OperatorKind.PASSING);
      case FLATTENED ->
          Entries.wrap(ReactorInternals.withWrappedSources(source), OperatorKind.PASSING);
      case FLOW -> Entries.wrapIfFlow(source);
      default -> source;
    };
  }
}
