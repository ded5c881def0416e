package io.memberlist.spring.internal.reactor;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;

/**
 * Runs the steps of a chain such as {@code a.then(b).then(c)} in a loop if they are callables, like
 * {@code Mono.fromCallable}. Once the hooks have wrapped them, Reactor would subscribe to them
 * recursively, and a long chain would overflow the stack.
 */
final class CallableSteps {

  /**
   * The step whose {@code onComplete} is running on this thread. Cleared when a source that is not
   * a callable is subscribed to.
   */
  private static final ThreadLocal<@Nullable Step> COMPLETING = new ThreadLocal<>();

  private CallableSteps() {}

  /** Returns whether a subscriber is Reactor's internal subscriber for a {@code then} chain. */
  static boolean isChain(CoreSubscriber<?> subscriber) {
    return subscriber.getClass().getName().endsWith("$ThenIgnoreMain");
  }

  static void subscribe(CorePublisher<Object> callable, CoreSubscriber<Object> chain) {
    var previous = COMPLETING.get();
    if (previous != null && previous.actual == chain) {
      previous.next = callable;
      return;
    }
    var next = callable;
    while (next != null) {
      var step = new Step(chain);
      step.subscribeTo(next, false);
      next = step.next;
    }
  }

  /**
   * Stops deferring the steps of a {@code then} chain if the source is not a callable. The next
   * step then runs inside the source's {@code onComplete}, and so before the source's {@code
   * doFinally}, as it does without the hooks.
   */
  static void beforeSubscribing(Publisher<?> source) {
    if (!Entries.isCallable(source) && COMPLETING.get() != null) {
      COMPLETING.set(null);
    }
  }

  private static final class Step extends ScopedSubscriber {
    @Nullable CorePublisher<Object> next;

    Step(CoreSubscriber<Object> chain) {
      super(chain);
    }

    @Override
    public void onComplete() {
      COMPLETING.set(this);
      try {
        super.onComplete();
      } finally {
        COMPLETING.set(null);
      }
    }
  }
}
