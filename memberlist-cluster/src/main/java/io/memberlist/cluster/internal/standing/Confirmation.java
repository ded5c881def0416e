package io.memberlist.cluster.internal.standing;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.memberlist.NodeState;
import io.memberlist.internal.UntrustedText;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the other instances to confirm that this instance is in their member lists, repeats that
 * request every 200 ms while it waits, and decides when the wait is over.
 */
final class Confirmation {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.cluster");

  /**
   * How long to wait for a suspect (an instance that may have failed) to confirm that it lists this
   * one as a member. Suspects are not skipped at once, because a node that resumes after a process
   * pause may wrongly suspect the member that it was probing.
   */
  private static final long SUSPECT_NANOS = SECONDS.toNanos(2);

  private static final long PATIENCE_NANOS = SECONDS.toNanos(10);

  private final Heartbeat heartbeat;

  private boolean waiting;
  private long since;
  private long calledAt;
  private boolean warned;

  Confirmation(Heartbeat heartbeat) {
    this.heartbeat = heartbeat;
  }

  void reset() {
    waiting = false;
  }

  void begin(long now) {
    waiting = true;
    warned = false;
    since = now;
    call(now);
  }

  void tick(long now) {
    if (waiting && now != calledAt) {
      call(now);
    }
  }

  private void call(long now) {
    calledAt = now;
    heartbeat.call(unconfirmed(), now);
  }

  private List<String> unconfirmed() {
    return heartbeat.callable().stream().filter(n -> !heartbeat.hasConfirmed(n, since)).toList();
  }

  boolean isComplete(long now) {
    if (!waiting) {
      return true;
    }
    long waited = now - since;
    // The filter is evaluated lazily because this method is called for every message: the
    // member-list lookups in heartbeat.is() then stop at the first match.
    var awaited =
        unconfirmed().stream()
            .filter(name -> waited < SUSPECT_NANOS || !heartbeat.is(name, NodeState.SUSPECT));
    waiting = waited < PATIENCE_NANOS ? awaited.findAny().isPresent() : isDenied(awaited, now);
    return !waiting;
  }

  /**
   * Returns whether any instance in {@code awaited} has answered, within the last 10 s, that it
   * does not list the local instance as a member. Such an instance may have taken over the local
   * instance's work, so {@link #isComplete} keeps waiting for its confirmation past the time-out.
   * The time-out only ends the wait for instances that do not answer.
   */
  private boolean isDenied(Stream<String> awaited, long now) {
    Predicate<String> denies = name -> heartbeat.hasAnswered(name, now - PATIENCE_NANOS);
    // An instance that has left, and only ends its work, is rightly not listed.
    if (warned || heartbeat.is(heartbeat.localName(), NodeState.LEFT)) {
      return awaited.anyMatch(denies);
    }
    var names = awaited.toList();
    boolean denied = names.stream().anyMatch(denies);
    if (!names.isEmpty()) {
      warned = true;
      log.warn(
          denied
              ? "{} have not listed {} as a member for 10 s; it takes on no work until they do"
              : "{} seem alive but have not answered {} for 10 s; it goes on without them",
          UntrustedText.escape(names.toString()),
          heartbeat.localName());
    }
    return denied;
  }
}
