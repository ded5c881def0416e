package io.memberlist.internal.node;

import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.wire.KeepAlive;
import io.memberlist.transport.Address;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sender's side of {@link KeepAlive}: it holds outgoing connections between two batches, where
 * they take no thread. Thread-safe.
 *
 * @param <C> the runtime's type of connection
 */
public final class IdleConnections<C> {

  /** How long a peer is not asked after an unanswered handshake, each of which delays a batch. */
  private static final long BACK_OFF_NANOS = TimeUnit.SECONDS.toNanos(10);

  private record Idle<C>(Address to, C connection, long expiresAt) {}

  private final NodeRuntime runtime;
  private final Consumer<C> close;
  private final ArrayDeque<Idle<C>> oldestFirst = new ArrayDeque<>();
  private final Map<Address, Long> backOffUntil = new HashMap<>();
  private boolean expiryScheduled;

  /** Creates an empty pool. {@code close} must not block. */
  public IdleConnections(NodeRuntime runtime, Consumer<C> close) {
    this.runtime = runtime;
    this.close = close;
  }

  /** Returns whether a new connection to the peer may ask for keep-alive. */
  public synchronized boolean mayAsk(Address to) {
    return !isBackingOff(to) && hasRoom();
  }

  private boolean isBackingOff(Address to) {
    var until = backOffUntil.get(to);
    return until != null && runtime.nanoTime() - until < 0;
  }

  private boolean hasRoom() {
    if (oldestFirst.size() < KeepAlive.MAX_IDLE) {
      return true;
    }
    runtime
        .logs()
        .transport()
        .log(
            Level.DEBUG, "No keep-alive: " + KeepAlive.MAX_IDLE + " outgoing connections are idle");
    return false;
  }

  /** Removes the peer's connection that was used last, so that spare ones expire. */
  public synchronized @Nullable C take(Address to) {
    closeExpired(); // The timer is late after a pause of this process.
    if (isBackingOff(to)) {
      return null;
    }
    for (var newestFirst = oldestFirst.descendingIterator(); newestFirst.hasNext(); ) {
      var idle = newestFirst.next();
      if (idle.to.equals(to)) {
        newestFirst.remove();
        return idle.connection;
      }
    }
    return null;
  }

  /** Takes over a connection on which the peer waits, or closes it if there is no room. */
  public synchronized void keep(Address to, C connection) {
    long expiresAt = runtime.nanoTime() + KeepAlive.SENDER_IDLE_NANOS;
    if (hasRoom() && scheduleExpiry(expiresAt)) {
      oldestFirst.add(new Idle<>(to, connection, expiresAt));
    } else {
      close.accept(connection);
    }
  }

  /** Closes a connection whose handshake got no answer, and backs off from its peer. */
  public synchronized void handshakeFailed(Address to, C connection) {
    close.accept(connection);
    long now = runtime.nanoTime();
    backOffUntil.values().removeIf(until -> now - until >= 0);
    backOffUntil.put(to, now + BACK_OFF_NANOS);
    runtime
        .logs()
        .transport()
        .log(
            Level.DEBUG,
            "No keep-alive for a while: " + to + " did not answer on an idle connection");
  }

  /** One timer serves all connections, so a batch sets none. Returns false after a shutdown. */
  private boolean scheduleExpiry(long at) {
    expiryScheduled = expiryScheduled || runtime.scheduleAt(at, this::expire) != null;
    return expiryScheduled;
  }

  private synchronized void expire() {
    expiryScheduled = false;
    closeExpired();
    if (!oldestFirst.isEmpty()) {
      scheduleExpiry(oldestFirst.getFirst().expiresAt);
    }
  }

  private void closeExpired() {
    long now = runtime.nanoTime();
    while (!oldestFirst.isEmpty() && now - oldestFirst.getFirst().expiresAt >= 0) {
      close.accept(oldestFirst.removeFirst().connection);
    }
  }
}
