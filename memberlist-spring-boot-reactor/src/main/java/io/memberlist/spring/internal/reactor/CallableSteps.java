package io.memberlist.spring.internal.reactor;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.CorePublisher;
import reactor.core.CoreSubscriber;

/**
 * Runs the callables of {@code a.then(b).then(c)} in a loop. Reactor does so itself only while they
 * are not wrapped; it subscribes to a wrapped one from the completion of its predecessor, and a
 * long chain would overflow the stack.
 */
final class CallableSteps {

  /** The step that is telling its chain of its completion, until the chain moves on. */
  private static final ThreadLocal<@Nullable Step> COMPLETING = new ThreadLocal<>();

  private CallableSteps() {}

  /** Returns whether a subscriber is the one with which {@code then} subscribes to every step. */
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

  /** Any other step runs its successors itself, which matters to {@code doFinally}, for example. */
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
