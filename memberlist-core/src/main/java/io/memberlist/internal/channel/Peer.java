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

  /** A first answer that took longer says too little about when its session began. */
  private static final long PROMPT_ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Two clocks are taken to differ in speed by at most one part in this many. */
  private static final int DRIFT_DIVISOR = 500;

  /** A process that has left, and then answers nothing for this long, has stopped. */
  private static final long STOPPED_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Another process takes at least this long to start under the name of one that has left. */
  private static final long FASTEST_START_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Whether a peer has channels. */
  enum Support {
    UNKNOWN,
    CHANNELS,
    NONE
  }

  /** The session that has answered a ping, when that was sent, and its earliest start. */
  record Answer(long session, long askedAt, long startedAfter) {}

  final String name;
  final Map<ChannelBuffer, Link> links = new LinkedHashMap<>();

  /** Carries the question for the peer's session, and no messages. */
  final Link hello;

  /** Is null while the name has only been addressed, and has never been in the member table. */
  volatile @Nullable Node node;

  /** Where answers go while the name has never been in the member table, if it has asked. */
  volatile @Nullable Node stranger;

  volatile boolean listed;
  volatile Support support = Support.UNKNOWN;
  private final LocalHealth health;
  Route route;
  long listedAt = Link.NEVER;
  volatile long heardAt = Link.NEVER;

  /** When the peer last announced that it is alive, as a new process does. */
  long aliveAt = Link.NEVER;

  /** The latest time that the peer was listed, heard or addressed by name. */
  long usedAt;

  /** When the peer was last asked for its session in the search for a relay. */
  long candidateAt = Link.NEVER;

  /** When to ask for the peer's session. */
  long helloAt = Long.MAX_VALUE;

  /** When the session was last doubted, until a ping from that time or later is answered. */
  long doubtedAt = Link.NEVER;

  /** When the ping whose answer decided {@link #support} was sent, and when the answer came. */
  long askedAt = Link.NEVER;

  long answeredAt = Link.NEVER;
  long session;

  /** The earliest and the latest time at which {@link #session} can have begun. */
  long startedAfter;

  long startedBefore;

  /** The latest time at which the previous session can have got a message. */
  long predecessorEndedBefore;

  private volatile @Nullable Answer lastAnswer;
  private boolean sessionLeft;
  private long receiptAt;

  /** When the member table last had news of the name. */
  private long newsAt = Link.NEVER;

  /** When a slow answer from a new session was ignored, if no better one has come since. */
  private long ignoredAt = Long.MAX_VALUE;

  /** How long an answer may take. It doubles with each round trip that took longer. */
  private long patience = PROMPT_ANSWER_NANOS;

  /** The latest ignored answer, which still counts if the next one is even slower. */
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

  /** Takes news from the member table. Another process may now be behind the name. */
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

  /** A node that has left is in touch for as long as it drains its requests. */
  boolean isReachable(long now) {
    return (node != null || stranger != null) && (listed || heardAt > now - IN_TOUCH_NANOS);
  }

  /** Returns whether a stopping node waits for the peer. A restarted one answers before gossip. */
  boolean isAwaited(long now) {
    return listed
        || (node != null
            && support == Support.CHANNELS
            && startedAfter > newsAt
            && isReachable(now));
  }

  /** Returns whether a session has answered a ping from that time or later. Needs no lock. */
  boolean hasAnswered(long bySession, long since) {
    var answer = lastAnswer;
    return answer != null && answer.session == bySession && answer.askedAt >= since;
  }

  /** Returns whether a new session has answered, but too slowly to tell when it began. */
  boolean awaitsPromptAnswer() {
    return ignoredAt != Long.MAX_VALUE;
  }

  /** Needs no lock. */
  @Nullable Answer lastAnswer() {
    return lastAnswer;
  }

  /** Takes what a receipt says about the peer, and returns whether that is news or ends a doubt. */
  boolean identify(Receipt receipt, long sentAt, long now) {
    boolean plain = receipt.status() == Status.NO_CHANNELS;
    boolean sameSession = !plain && receipt.session() == session;
    if (!sameSession && sentAt < answeredAt) {
      return false; // the answer may be from the predecessor of the process that answered since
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
      return false; // one of the two may have paused, so the next ping gets a chance to do better
    }
    ignoredAt = Long.MAX_VALUE;
    patience = PROMPT_ANSWER_NANOS;
    boolean endsDoubt = doubtedAt != Link.NEVER && sentAt >= doubtedAt;
    if (sentAt >= doubtedAt) { // an earlier ping may have reached a process that is gone by now
      doubtedAt = Link.NEVER;
      helloAt = Long.MAX_VALUE;
    }
    boolean handedOver = sessionLeft && !SessionIds.ofOneNode(session, receipt.session());
    long stoppedAt = receiptAt + STOPPED_AFTER_NANOS;
    receiptAt = now;
    boolean firstHeardAfterNews = session == 0 && now - receipt.uptime() + drift < newsAt;
    boolean isNewProcess = !sameSession && !firstHeardAfterNews;
    if (listed || isNewProcess) { // a node that has left may join again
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
      // Silence alone proves little, since receipts can be lost, so it counts only near the start.
      long endedBefore = Math.max(stoppedAt, startedBefore - STOPPED_AFTER_NANOS);
      predecessorEndedBefore =
          handedOver ? Math.min(startedBefore - FASTEST_START_NANOS, endedBefore) : startedBefore;
    }
    return true;
  }
}
