package io.memberlist.internal.channel;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Polls other members for their member tables after this node has left. Nobody gossips to such a
 * node, but its application may go on sending while it finishes its work, and a member that joins
 * meanwhile must get those messages. They are replayed to it once it has been discovered. A node
 * that has missed gossip during an absence polls too.
 */
final class MemberPolling {
  private static final long INTERVAL_NANOS = MILLISECONDS.toNanos(500);

  /**
   * The polling interval is at least this long per known node, since each poll fetches another
   * member's whole table of nodes, and large tables cost more.
   */
  private static final long NANOS_PER_NODE = MILLISECONDS.toNanos(5);

  /**
   * Polling for new members stops this long after this node left the cluster or last broadcast a
   * message, because a node may keep running for hours after it has left.
   */
  private static final long REST_AFTER_NANOS = SECONDS.toNanos(60);

  /**
   * How many members this node asks at most for their member tables just before it shuts down, and
   * how long each may take to answer.
   */
  private static final int LAST_ATTEMPTS = 4;

  private static final long ATTEMPT_NANOS = MILLISECONDS.toNanos(500);

  private final ChannelSession session;
  private final ChannelHost host;
  private final AtomicBoolean polling = new AtomicBoolean();
  private final AtomicBoolean catchingUp = new AtomicBoolean();
  private final AtomicInteger turn = new AtomicInteger();
  private volatile boolean left;
  private volatile long restAt;
  private volatile long absentAt;
  private volatile long caughtUpAt = Link.NEVER;
  private volatile boolean mayRest = true;
  private volatile @Nullable Node lastToLeave;

  /** Whether a message has been broadcast since the node left. */
  private volatile boolean sent;

  MemberPolling(ChannelSession session) {
    this.session = session;
    host = session.host;
  }

  /**
   * Records whether this node has left the cluster. After leaving, it gets no gossip and has to
   * poll for new members. Polling starts here if a channel is open, or if a caller has asked for
   * polling until shutdown ({@link #neverRest}).
   */
  void setLeft(boolean hasLeft) {
    left = hasLeft;
    sent = false;
    if (hasLeft && !(mayRest && session.openHandlerQueues().isEmpty())) {
      keepPolling(INTERVAL_NANOS);
    }
  }

  /**
   * Makes this node poll for new members from when it leaves the cluster until it shuts down,
   * instead of pausing once it has broadcast nothing for a minute. This is for callers that will
   * shut the node down soon.
   */
  void neverRest() {
    mayRest = false;
    if (left) {
      keepPolling(INTERVAL_NANOS);
    }
  }

  /**
   * Notes that this node has broadcast a message. If it has left the cluster, and so gets no
   * gossip, it keeps polling for new members, which must get the message too.
   */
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
    if (wantsNewcomers() && polling.compareAndSet(false, true)) {
      host.scheduleAt(now + interval(), this::tick);
      nextMember().ifPresent(this::poll);
    }
  }

  private boolean wantsNewcomers() {
    return left && (!mayRest || host.uptime() < restAt);
  }

  private long interval() {
    return Math.max(INTERVAL_NANOS, host.allNodes().size() * NANOS_PER_NODE);
  }

  /** Notes another member's leave. If it was the last, only it knows who has just joined. */
  void memberLeft(Node member) {
    if (wantsNewcomers() && aliveMembers().isEmpty()) {
      lastToLeave = member;
      host.scheduleAt(host.uptime(), () -> follow(member));
    }
  }

  /** Polls a member that has left. The first failure ends that: its address may be reused. */
  private void follow(Node member) {
    if (member.equals(lastToLeave) && wantsNewcomers() && aliveMembers().isEmpty()) {
      Runnable again = () -> host.scheduleAt(host.uptime() + interval(), () -> follow(member));
      host.execute(() -> {
        var unused = host.pullMembers(member).thenRun(again);
      });
    }
  }

  /** Fetches a table after an absence. Asks a further member each second until one has answered. */
  void catchUp(long noticedAt) {
    absentAt = noticedAt;
    if (catchingUp.compareAndSet(false, true)) {
      pollUntilCaughtUp();
    }
  }

  private void pollUntilCaughtUp() {
    long now = host.uptime();
    var member = caughtUpAt >= absentAt ? Optional.<Node>empty() : nextMember();
    catchingUp.set(member.isPresent());
    member.ifPresent(asked -> {
      host.scheduleAt(now + 2 * INTERVAL_NANOS, this::pollUntilCaughtUp);
      var unused = poll(asked).thenAccept(current -> caughtUpAt = current ? now : caughtUpAt);
    });
  }

  /** Picks the next alive member round-robin, so that an unresponsive one cannot fail all polls. */
  private Optional<Node> nextMember() {
    var alive = aliveMembers();
    if (alive.isEmpty()) {
      return Optional.empty();
    }
    // Start at a hash of this node's name, so that nodes that stop together poll different members.
    int first = host.localName().hashCode();
    return Optional.of(alive.get(Math.floorMod(first + turn.getAndIncrement(), alive.size())));
  }

  private List<Node> aliveMembers() {
    return host.allNodes().stream()
        .filter(node -> node.state() == NodeState.ALIVE)
        .filter(node -> !node.name().equals(host.localName()))
        .toList();
  }

  /**
   * Fetches and merges a member's table. The result is true if that succeeded and the member is
   * still alive; a member that turns out to have left may have sent an outdated table.
   */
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

  /**
   * Refreshes the member table once more if this node has broadcast messages since its leave, so
   * that members which have just joined get them before the shutdown.
   */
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
