package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.channel.Frame.Status;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node that messages may be sent to, with what the sender knows about it. */
final class Peer {

  /** How long a node that is dead or has left is still sent to after it was last heard. */
  private static final long IN_TOUCH_NANOS = TimeUnit.SECONDS.toNanos(5);

  /**
   * The initial limit on the round-trip time of a ping to a new or restarted peer. The peer's start
   * time is computed from the uptime in its answer, and can be wrong by up to the round-trip time.
   */
  private static final long PROMPT_ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Two clocks are taken to differ in speed by at most one part in this many. */
  private static final int DRIFT_DIVISOR = 500;

  /** Whether a peer's software supports the channel protocol. */
  enum Support {
    UNKNOWN,
    CHANNELS,
    NONE
  }

  /**
   * A peer's answer to a ping.
   *
   * @param session the id that the peer gets anew at each start
   * @param askedAt when the ping was sent
   * @param startedAfter the earliest time at which the peer can have started
   */
  record Answer(long session, long askedAt, long startedAfter) {}

  /**
   * A peer's notice that it has closed its links. A peer that has left accepts no message after it.
   *
   * @param at when the notice arrived
   */
  private record Closure(long session, long at) {}

  final String name;
  final Map<ChannelBuffer, Link> links = new LinkedHashMap<>();

  /** Carries no messages, only requests for the peer's session id, which changes at each start. */
  final Link hello;

  /** The peer's entry in the member table, or null if the name has never been in that table. */
  volatile @Nullable Node node;

  /** The reply address of a peer that has sent a request but has never been in the member table. */
  volatile @Nullable Node stranger;

  volatile boolean listed;
  volatile Support support = Support.UNKNOWN;
  private final LocalHealth health;
  Route route;
  long listedAt = Link.NEVER;
  volatile long heardAt = Link.NEVER;

  /** When the peer last announced that it is alive, which may mean that it has restarted. */
  long aliveAt = Link.NEVER;

  /**
   * When the peer's membership entry last changed, or it was heard from or named as a recipient. A
   * peer that is not in the member list is forgotten a fixed time after this.
   */
  long usedAt;

  /** When the peer was last pinged to find out whether it can relay packets to other members. */
  long candidateAt = Link.NEVER;

  /**
   * When to ask the peer for its session id, which changes at each restart, or {@code
   * Long.MAX_VALUE} if no such request (a hello) is due.
   */
  long helloAt = Long.MAX_VALUE;

  /**
   * When this node last decided to check whether the peer has restarted. It is reset to {@code
   * NEVER} once the peer answers a ping that was sent at that time or later.
   */
  long doubtedAt = Link.NEVER;

  /**
   * When this node sent the ping whose answer showed whether the peer supports the channel
   * protocol. {@code answeredAt} is when that answer came.
   */
  long askedAt = Link.NEVER;

  long answeredAt = Link.NEVER;
  long session;

  /** The earliest and the latest time at which the peer can have last started. */
  long startedAfter;

  long startedBefore;

  /** The latest time at which the peer can have received a message before its last restart. */
  long predecessorEndedBefore;

  private volatile @Nullable Answer lastAnswer;
  private boolean sessionLeft;

  /** It names its session, because it can arrive before that session's first answer to a ping. */
  private volatile @Nullable Closure closure;

  /** When the peer's entry in the member table last changed. */
  private long newsAt = Link.NEVER;

  /**
   * When {@link #identify} ignored the peer's answer to a ping because the round trip took longer
   * than {@link #patience}, or {@code Long.MAX_VALUE} if this node awaits no faster answer.
   */
  private long ignoredAt = Long.MAX_VALUE;

  /**
   * The longest round trip that is accepted for computing a peer's start time from its uptime. The
   * limit doubles after each round trip that exceeds it, so that a slow peer is accepted
   * eventually.
   */
  private long patience = PROMPT_ANSWER_NANOS;

  /**
   * The latest answer whose round trip was too long to tell exactly when the peer started. It still
   * gives an earliest possible start time, which is used if a later answer gives a looser bound.
   */
  private @Nullable Answer slowAnswer;

  Peer(String name, Backlog backlog, LocalHealth health) {
    this.name = name;
    this.health = health;
    route = new Route(health);
    hello = new Link(this, "", backlog);
  }

  Node knownNode() {
    return Objects.requireNonNull(node != null ? node : stranger);
  }

  /**
   * Applies a change of the peer's entry in the member table. If the change suggests a new process
   * under the same name, its support for channels has to be determined again.
   */
  void update(Node current, long now) {
    boolean wasListed = listed;
    boolean moved = node == null || !node.addressText().equals(current.addressText());
    node = current;
    listed = current.state() == NodeState.ALIVE || current.state() == NodeState.SUSPECT;
    usedAt = now;
    newsAt = now;
    if (current.state() == NodeState.ALIVE) {
      aliveAt = now;
    }
    sessionLeft |= current.state() == NodeState.LEFT;
    if (listed && !wasListed) {
      listedAt = now;
    }
    if (listed && (!wasListed || moved)) {
      route = new Route(health);
    }
    boolean maybeUpgraded = support == Support.NONE && current.state() == NodeState.ALIVE;
    if (maybeUpgraded || (listed && (!wasListed || moved))) {
      support = Support.UNKNOWN;
    }
  }

  /**
   * Returns whether to send to the peer: its address is known, and it is in the member list or was
   * heard from recently. The latter counts because a node that has left the cluster may still be
   * finishing its requests.
   */
  boolean isReachable(long now) {
    return (node != null || stranger != null) && (listed || heardAt > now - IN_TOUCH_NANOS);
  }

  /** Returns whether the peer is gone from the member list, and has closed its links. */
  boolean hasClosed() {
    return !listed && closedAt(session) != Long.MAX_VALUE;
  }

  /**
   * Returns whether a flush, leave or shutdown of this node waits for this peer to acknowledge its
   * messages. It waits for current members, and for a restarted peer that has answered before
   * gossip has put it back into the member list.
   */
  boolean isAwaited(long now) {
    return listed
        || (node != null
            && support == Support.CHANNELS
            && startedAfter > newsAt
            && isReachable(now));
  }

  /**
   * Returns whether the peer's latest answer was to a ping sent at {@code since} or later, and had
   * the given session id, which changes at each restart. The caller needs no lock.
   */
  boolean hasAnswered(long bySession, long since) {
    var answer = lastAnswer;
    return answer != null && answer.session == bySession && answer.askedAt >= since;
  }

  /**
   * Returns whether this node is waiting for a faster answer to a ping. The peer's start time is
   * computed from the uptime in its answer, and a long round trip makes the result imprecise.
   */
  boolean awaitsPromptAnswer() {
    return ignoredAt != Long.MAX_VALUE;
  }

  /**
   * Returns the latest ping answer that {@link #identify} has recorded for this peer, or null. The
   * caller needs no lock.
   */
  @Nullable Answer lastAnswer() {
    return lastAnswer;
  }

  /**
   * Updates the peer's session id (new at each start), start time and support for channels from its
   * answer to a ping. Returns true if the answer is accepted and gives a new session id, determines
   * whether the peer supports channels, or completes a pending check for a restart.
   */
  boolean identify(Receipt receipt, long sentAt, long now) {
    boolean plain = receipt.status() == Status.NO_CHANNELS;
    boolean sameSession = !plain && receipt.session() == session;
    if (!sameSession && sentAt < answeredAt) {
      // Ignore this answer: it lacks the peer's known session id, and its ping was sent before that
      // id was learned or last rechecked (answeredAt). It may date from before the peer restarted.
      return false;
    }
    long drift = receipt.uptime() / DRIFT_DIVISOR;
    long earliestStart = sentAt - receipt.uptime() - drift;
    var slow = slowAnswer;
    if (slow != null && slow.session == receipt.session()) {
      earliestStart = Math.max(earliestStart, slow.startedAfter);
    }
    if (sentAt >= ignoredAt) {
      ignoredAt = Long.MAX_VALUE;
      patience *= 2;
    }
    if (!sameSession && !plain && now - sentAt > patience) {
      slowAnswer = new Answer(receipt.session(), sentAt, earliestStart);
      ignoredAt = Math.min(ignoredAt, now);
      // The peer's start time is computed from the uptime in its answer, and this long round trip
      // makes it imprecise. Wait for the next answer, which may be faster if this node or the peer
      // was only paused.
      return false;
    }
    ignoredAt = Long.MAX_VALUE;
    patience = PROMPT_ANSWER_NANOS;
    boolean endsDoubt = doubtedAt != Link.NEVER && sentAt >= doubtedAt;
    // doubtedAt is when this node decided to check whether the peer has restarted. A ping sent
    // earlier cannot complete that check, because the peer may have restarted after answering it.
    if (sentAt >= doubtedAt) {
      doubtedAt = Link.NEVER;
      helloAt = Long.MAX_VALUE;
    }
    boolean handedOver = sessionLeft && !SessionIds.ofOneNode(session, receipt.session());
    long handedOverAt = handedOver ? closedAt(session) : Long.MAX_VALUE;
    boolean firstHeardAfterNews = session == 0 && now - receipt.uptime() + drift < newsAt;
    boolean isNewProcess = !sameSession && !firstHeardAfterNews;
    if (listed || isNewProcess) {
      // An earlier leave no longer applies: the peer has joined again, or is a new process.
      sessionLeft = false;
    }
    if (!plain) {
      lastAnswer = new Answer(receipt.session(), sentAt, earliestStart);
      heardAt = now;
      usedAt = now;
    }
    if (sameSession && support == Support.CHANNELS && !endsDoubt) {
      return false;
    }
    support = plain ? Support.NONE : Support.CHANNELS;
    askedAt = sentAt;
    answeredAt = now;
    if (!sameSession) {
      session = receipt.session();
      startedAfter = earliestStart;
      startedBefore = now - receipt.uptime() + drift;
      predecessorEndedBefore = Math.min(handedOverAt, startedBefore);
    }
    return true;
  }

  /** Records a frame that the peer has sent while it is not listed. The caller needs no lock. */
  void noteFrame(Frame.Data data, long now) {
    boolean closes = data.activity() == Frame.Activity.CLOSED && !data.channel().isEmpty();
    if (closes && closedAt(data.session()) == Long.MAX_VALUE) {
      closure = new Closure(data.session(), now);
    }
  }

  /** Returns when that session was first heard to close a link, or else {@code Long.MAX_VALUE}. */
  private long closedAt(long ofSession) {
    var heard = closure;
    return heard != null && heard.session == ofSession ? heard.at : Long.MAX_VALUE;
  }
}
