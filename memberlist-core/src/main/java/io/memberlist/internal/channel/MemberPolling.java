package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps the member table of a node that has left up to date. Nobody gossips to such a node, but its
 * application may go on sending while it finishes its work, and a member that joins meanwhile is
 * owed those messages. The history has them once the member is known.
 */
final class MemberPolling {
  private static final long INTERVAL_NANOS = MILLISECONDS.toNanos(500);

  /** Keeps the cost of large tables down. */
  private static final long NANOS_PER_NODE = MILLISECONDS.toNanos(5);

  /** A node may stay for hours after its leave, so polling rests this long after a message. */
  private static final long REST_AFTER_NANOS = SECONDS.toNanos(60);

  /** How many members a stopping node tries, and how long it waits for each. */
  private static final int LAST_ATTEMPTS = 4;

  private static final long ATTEMPT_NANOS = MILLISECONDS.toNanos(500);

  private final ChannelSession session;
  private final ChannelHost host;
  private final AtomicBoolean polling = new AtomicBoolean();
  private final AtomicInteger turn = new AtomicInteger();
  private volatile boolean left;
  private volatile long restAt;
  private volatile boolean mayRest = true;

  /** Whether a message has been sent since the node left. */
  private volatile boolean sent;

  MemberPolling(ChannelSession session) {
    this.session = session;
    host = session.host;
  }

  /** Takes a change of the local node. */
  void setLeft(boolean hasLeft) {
    left = hasLeft;
    sent = false;
    if (hasLeft && !(mayRest && session.openHandlerQueues().isEmpty())) {
      keepPolling(INTERVAL_NANOS);
    }
  }

  /** Polls from the leave until the shutdown, which is known to follow soon. */
  void neverRest() {
    mayRest = false;
    if (left) {
      keepPolling(INTERVAL_NANOS);
    }
  }

  /** Notes a message for all members or an audience. */
  void messageSent() {
    if (left) {
      sent = true;
      keepPolling(0);
    }
  }

  private void keepPolling(long firstDelayNanos) {
    long now = host.uptime();
    restAt = now + REST_AFTER_NANOS;
    if (polling.compareAndSet(false, true)) {
      host.scheduleAt(now + firstDelayNanos, this::tick);
    }
  }

  private void tick() {
    polling.set(false);
    long now = host.uptime();
    if (left && (!mayRest || now < restAt) && polling.compareAndSet(false, true)) {
      long interval = Math.max(INTERVAL_NANOS, host.allNodes().size() * NANOS_PER_NODE);
      host.scheduleAt(now + interval, this::tick);
      nextMember().ifPresent(this::poll);
    }
  }

  /** Takes the members in turn, so that a silent one costs only its own poll. */
  private Optional<Node> nextMember() {
    var alive = host.allNodes().stream().filter(node -> node.state() == NodeState.ALIVE).toList();
    if (alive.isEmpty()) {
      return Optional.empty();
    }
    int first = host.localName().hashCode(); // Nodes that stop together ask different members.
    return Optional.of(alive.get(Math.floorMod(first + turn.getAndIncrement(), alive.size())));
  }

  /** Returns whether the table is current. One that turns out to have left may have an old one. */
  private CompletableFuture<Boolean> poll(Node member) {
    var current = new CompletableFuture<Boolean>();
    Runnable pull =
        () ->
            host.pullMembers(member)
                .whenComplete((done, e) -> current.complete(e == null && isAlive(member)));
    if (!host.execute(pull)) {
      current.complete(false);
    }
    return current;
  }

  private boolean isAlive(Node member) {
    return host.node(member.name()).filter(node -> node.state() == NodeState.ALIVE).isPresent();
  }

  /** Finds the members that are owed the last messages of a node that is shutting down. */
  void pollBeforeShutdown(long timeoutNanos) {
    long end = host.uptime() + timeoutNanos;
    for (int i = 0; sent && i < LAST_ATTEMPTS && host.uptime() < end; i++) {
      var current = nextMember().map(this::poll).orElse(null);
      long patience = Math.min(ATTEMPT_NANOS, end - host.uptime());
      if (current == null || (session.await(current, patience) && current.join())) {
        return;
      }
    }
  }
}
