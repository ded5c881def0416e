package io.memberlist.spring.internal.reactor;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;

/**
 * Runs the callable steps of {@code a.then(b).then(c)}, such as {@code Mono.fromCallable}, in a
 * loop. Once the hooks have wrapped them, Reactor would subscribe to them recursively, and a long
 * chain would overflow the stack.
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
   * Stops deferring steps to the loop in {@link #subscribe} if the source is not a callable. The
   * steps after it then run inside its {@code onComplete}, as they do without the hooks. Otherwise
   * a {@code doFinally} on the source, for example, would run too early.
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
