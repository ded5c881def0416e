package io.memberlist.spring.internal.transaction;

import io.memberlist.channel.Channel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends an instance's cluster events behind the evictions of its reactive transactions. A method's
 * annotation evicts only after the commit and its callbacks, so the events are held until then.
 * Nothing ties the event of such a callback to its transaction, so all later events queue behind
 * them, for a second at most. Thread-safe.
 */
public final class EventOrder {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  static final Duration LONGEST_HOLD = Duration.ofSeconds(1);

  /** An event to send or, while that is null, a hold. */
  private static final class Turn {
    @Nullable Runnable send;
  }

  private final CommitRepeats repeats;
  private final BiFunction<Duration, Runnable, Channel.Timer> timers;
  private final Queue<Turn> waiting = new ArrayDeque<>();
  private final AtomicLong timeouts = new AtomicLong();

  /** True from a hold until all that has queued behind it is sent. */
  private volatile boolean holding;

  /** {@code timers} runs a task after a delay on the node's clock. */
  public EventOrder(CommitRepeats repeats, BiFunction<Duration, Runnable, Channel.Timer> timers) {
    this.repeats = repeats;
    this.timers = timers;
  }

  CommitRepeats repeats() {
    return repeats;
  }

  /** Sends an event now, or once the holds before it have ended. */
  public void send(Runnable event) {
    if (holding) {
      synchronized (this) {
        if (holding) {
          var turn = new Turn();
          turn.send = event;
          waiting.add(turn);
          return;
        }
      }
    }
    event.run();
  }

  /** Holds all events from now on, and returns what ends that. */
  Runnable hold() {
    var hold = new Turn();
    synchronized (this) {
      holding = true;
      waiting.add(hold);
    }
    var timer = timers.apply(LONGEST_HOLD, () -> timeOut(hold));
    return () -> {
      timer.cancel();
      release(hold);
    };
  }

  private void timeOut(Turn hold) {
    if (release(hold) && timeouts.getAndIncrement() == 0) {
      log.warn(
          "A reactive method had not evicted {} s after its commit, so cluster events were sent"
              + " ahead of its evictions. Make its after-commit listeners faster",
          LONGEST_HOLD.toSeconds());
    }
  }

  /** Sends under the lock, so that no other event goes first. Returns false the second time. */
  private synchronized boolean release(Turn hold) {
    boolean first = hold.send == null;
    hold.send = () -> {};
    for (Runnable next; !waiting.isEmpty() && (next = waiting.element().send) != null; ) {
      waiting.remove();
      try {
        next.run();
      } catch (RuntimeException e) {
        log.error("Could not send a cluster event that had waited for evictions", e);
      }
    }
    holding = !waiting.isEmpty();
    return first;
  }

  /** Returns how often cluster events have gone ahead of evictions, because of a bound. */
  public long overtakingEvents() {
    return timeouts.get() + repeats.overtakingEvents();
  }
}
