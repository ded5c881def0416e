package io.memberlist.internal.core;

import io.memberlist.Config;
import io.memberlist.NodeState;
import io.memberlist.internal.core.Output.SendResult;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.table.MembershipView;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.timing.PeriodicTask;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.IndirectPing;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.Nack;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.RemoteState;
import io.memberlist.internal.wire.Suspect;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of the protocol. It dispatches each input, in order, to the class that handles
 * it. Single writer: all methods but {@link #view()}'s result are for one thread. Times are
 * nanoseconds of one monotonic clock.
 */
public final class Protocol {

  /** A timer that comes later than this shows that the process was stopped. */
  private static final long PAUSE_NANOS = Duration.ofMillis(500).toNanos();

  /**
   * Switches for experiments and simulations; applications cannot reach them.
   *
   * @param awareness local health scales probing (Lifeguard)
   * @param suspicionConfirmations independent accusers shorten a suspicion (Lifeguard)
   * @param buddy a suspect is told by its next ping (Lifeguard)
   */
  public record Options(boolean awareness, boolean suspicionConfirmations, boolean buddy) {
    /** Everything on. */
    public static final Options DEFAULT = new Options(true, true, true);
  }

  /** What becomes of a request to forget a node. */
  public enum ForgetResult {
    DONE,
    UNKNOWN,
    /** The node is alive or suspect. */
    REFUSED
  }

  /**
   * How often the queued rumours have been transmitted.
   *
   * @param sent the highest transmit count of a queued rumour
   * @param limit how often each is sent
   */
  public record RumourProgress(int sent, int limit) {
    /** No rumour waits. */
    public static final RumourProgress NONE = new RumourProgress(0, 0);
  }

  /** Outcome of an application's ping; one of the two is called, on the protocol thread. */
  public interface PingCallback {
    /** The ack came after that many nanoseconds, at least 1. */
    void answered(long rttNanos);

    /** No ack in time, or the ping could not be sent. */
    void failed(SendResult sent);
  }

  private final ProtocolContext context;
  private final Broadcasts broadcasts;
  private final PushPullScheduler pushPulls;
  private final Rejoin rejoin;
  private final Membership membership;
  private final Relay relay;
  private final PromptRefutation refutation;
  private final NameConflictCheck nameConflict;
  private final PeriodicTask probing;
  private final Prober prober;
  private final PeriodicTask gossiping;
  private final Gossip gossip;
  private final byte @Nullable [] meta;
  private final long pauseNanos;
  private boolean stopped;
  private boolean moving;

  /**
   * A core that does nothing yet.
   *
   * @param selfAddress what to announce as the own address
   * @param meta own metadata, null for none
   */
  public Protocol(
      Config config,
      Protocol.Options options,
      NodeAddress selfAddress,
      byte @Nullable [] meta,
      Output output,
      Hooks hooks,
      RandomGenerator random) {
    this.meta = meta;
    pauseNanos = Math.max(PAUSE_NANOS, config.probeInterval().toNanos());
    context = new ProtocolContext(config, options, selfAddress, output, hooks, random);
    broadcasts = new Broadcasts(context);
    pushPulls = new PushPullScheduler(context);
    rejoin = new Rejoin(context, broadcasts, pushPulls);
    membership = new Membership(context, broadcasts, rejoin);
    relay = new Relay(context, broadcasts);
    refutation = new PromptRefutation(context, broadcasts);
    nameConflict = new NameConflictCheck(context, membership, broadcasts);
    probing = new PeriodicTask(context.timers);
    prober = new Prober(context, membership, broadcasts, probing);
    gossiping = new PeriodicTask(context.timers);
    gossip = new Gossip(context, broadcasts, gossiping);
  }

  /**
   * Announces the own node and arms the periodic timers. False if the own node was refused (alive
   * delegate, versions): the core must not be used then.
   */
  public boolean start(long now) {
    if (!membership.announce(meta, null, now)) {
      return false;
    }
    prober.start(now);
    gossip.start(now);
    pushPulls.start(now);
    rejoin.start(now);
    armTimers(now);
    return true;
  }

  /** One decoded packet message; user messages do not come here. */
  public void onMessage(Message message, NodeAddress source, long receivedNanos, long now) {
    if (stopped) {
      return;
    }
    if (message instanceof Ping ping) {
      nameConflict.onPing(ping, now);
      relay.answer(ping, source);
      rejoin.pingedBy(ping, now);
    } else if (message instanceof Ack ack) {
      context.acks.ack(ack.seqNo(), ack.payload(), receivedNanos, now);
    } else if (message instanceof Nack nack) {
      context.acks.nack(nack.seqNo());
    } else if (message instanceof IndirectPing request) {
      relay.indirectPing(request, source, now);
    } else if (message instanceof Alive alive) {
      membership.aliveFromPacket(alive, source, now);
    } else if (message instanceof Suspect suspect) {
      membership.suspect(suspect, now);
      refutation.onAccusation(suspect.node(), suspect.incarnation(), source, now);
      rejoin.accused(suspect.node(), source);
    } else if (message instanceof Dead dead) {
      membership.dead(dead, now);
      refutation.onAccusation(dead.node(), dead.incarnation(), source, now);
      rejoin.accused(dead.node(), source);
    } else {
      throw new IllegalArgumentException("user messages go to the application");
    }
    refutation.onPacketFrom(source, now);
    membership.flood.onPacketFrom(source);
    armTimers(now);
  }

  /** Periodic tasks rest while they have no work, and any input may bring some. */
  private void armTimers(long now) {
    prober.arm(now);
    gossip.arm(now);
    pushPulls.arm(now);
    rejoin.arm(now);
  }

  /** Fires everything due. */
  public void onTime(long now) {
    if (stopped) {
      return;
    }
    long due = context.timers.nextDeadline();
    if (due != Long.MAX_VALUE && now - due > pauseNanos) {
      resumeAfterPause(now);
    }
    context.timers.fireDue(now);
    armTimers(now);
  }

  /** Nobody could answer in time while the process was stopped. */
  private void resumeAfterPause(long now) {
    var text = "This process was paused, so missed acks are not held against other members";
    context.output.log(new LogEvent(Level.WARN, "probe", text));
    prober.cancelProbes();
    membership.suspicions.restart(now);
  }

  /**
   * Restarts all periodic work, because an error such as an OutOfMemoryError may have struck before
   * the next step was scheduled. May be called again if that fails as well.
   */
  public void recover(long now) {
    if (!stopped) {
      prober.restart(now);
      pushPulls.restart(now);
      rejoin.restart(now);
      membership.recoverSuspicions(now);
      armTimers(now);
    }
  }

  /**
   * When {@link #onTime} is wanted next; {@code Long.MAX_VALUE} if there is nothing to wait for.
   */
  public long nextDeadline() {
    return context.timers.nextDeadline();
  }

  /** Merges a peer's verified records. */
  public void merge(RemoteState remote, long now) {
    if (!stopped) {
      membership.merge(remote, now);
      armTimers(now);
    }
  }

  /**
   * As {@link #merge} for a join, by whichever side. A node that knows nobody else keeps out of a
   * cluster in which another living node has its name: it would see the others, but none of them
   * would see it, and its goodbye would be taken for that of the other one.
   *
   * @param initiator whether this node asked to join, and not the other one
   * @param callback is told where the other node with the own name is, or null once the records
   *     were taken over; must not block
   */
  public void join(
      RemoteState remote, boolean initiator, Consumer<@Nullable NodeAddress> callback, long now) {
    if (!stopped) {
      nameConflict.join(remote, initiator, callback, now);
      armTimers(now);
    }
  }

  /**
   * The own node gives up a name, if nobody else knows it yet; false if somebody does, or the new
   * name was refused. If it has another name already, it keeps that.
   */
  public boolean rename(String before, String name, long now) {
    if (!context.isLocal(before)) {
      return true;
    }
    boolean renamed = !context.knowsOthers() && !context.left && membership.rename(name, now);
    armTimers(now);
    return renamed;
  }

  /**
   * A join push/pull with another node has succeeded and was merged; not called for rejoin rounds.
   */
  public void onJoined(PeerAddress peer, long now) {
    if (!stopped) {
      pushPulls.onJoined(peer, now);
      gossip.onJoined(peer);
      membership.flood.onPacketFrom(peer.address());
    }
  }

  /** A stream that {@link Output} was told to start has ended. */
  public void onStreamEnded(long streamId, StreamResult result, long now) {
    if (!stopped) {
      context.acks.streamEnded(streamId, result, now);
      armTimers(now);
    }
  }

  /**
   * Leaves.
   *
   * @param done when the goodbye is spread, at once if nobody else is there or the node had left.
   *     Here and below it is called on the protocol thread, once, and must neither block nor call
   *     the core
   */
  public void leave(Runnable done, long now) {
    moving = false;
    if (context.left) {
      done.run();
      return;
    }
    boolean alone = !context.knowsOthers();
    gossip.announceLeave();
    membership.leave(alone ? null : done, now);
    if (alone) {
      done.run();
    }
    armTimers(now);
  }

  /**
   * Announces new metadata; {@code done} when that is spread, at once if nobody else is there.
   * False if it was refused, or the node has left: {@code done} is not called then.
   */
  public boolean updateNode(byte @Nullable [] newMeta, Runnable done, long now) {
    boolean alone = !context.knowsOthers();
    boolean accepted = membership.announce(newMeta, alone ? null : done, now);
    if (accepted && alone) {
      done.run();
    }
    armTimers(now);
    return accepted;
  }

  /**
   * After {@link #leave}: announces the node anew with the next incarnation. False if it was
   * refused.
   */
  public boolean reannounce(byte @Nullable [] newMeta, long now) {
    boolean accepted = membership.reannounce(newMeta, now);
    armTimers(now);
    return accepted;
  }

  /**
   * The own node can be reached at another address from now on. Others take a living name at
   * another address for another node, so unless it is alone the node says goodbye first; the second
   * half is {@link #finishMove}, once {@code done} or after a while.
   *
   * @param newMeta what to announce along with it, null for none
   * @param done when the goodbye is spread, at once if nobody else is there or the node had left
   */
  public void moveTo(NodeAddress address, byte @Nullable [] newMeta, Runnable done, long now) {
    context.localAddress = address;
    if (context.left) {
      done.run();
    } else if (context.knowsOthers()) {
      leave(done, now);
      moving = true;
    } else {
      membership.announce(newMeta, null, now);
      done.run();
      armTimers(now);
    }
  }

  /** Second half of {@link #moveTo}; does nothing if the application has left or joined since. */
  public void finishMove(byte @Nullable [] newMeta, long now) {
    if (moving && context.left) {
      reannounce(newMeta, now);
    }
    moving = false;
  }

  /** An application's ping; the clock starts before the send. */
  public void ping(String name, NodeAddress to, PingCallback callback, long now) {
    relay.ping(name, to, callback, now);
  }

  /** A random alive member other than the own node, for {@code sync}; null if there is none. */
  public @Nullable PeerAddress randomPeer() {
    return pushPulls.anyPeer();
  }

  /** Drops the record of a dead or left node, also from the lost members. */
  public ForgetResult forget(String name, long now) {
    var forgotten = membership.forget(name);
    boolean remembered = forgotten == ForgetResult.UNKNOWN && rejoin.forget(name);
    return remembered ? ForgetResult.DONE : forgotten;
  }

  /** Tells the core that its hooks have a new broadcast or seed, so that resting timers resume. */
  public void wake(long now) {
    armTimers(now);
  }

  /** Whether the own node has left and was not announced anew. */
  public boolean hasLeft() {
    return context.left;
  }

  /** How often the queued rumours have been transmitted. */
  public RumourProgress rumourProgress() {
    return broadcasts.progress();
  }

  /** Number of rumours waiting. */
  public int queuedBroadcasts() {
    return broadcasts.numQueued();
  }

  /** Changes whenever {@link #view()} would. */
  public long version() {
    return membership.version();
  }

  /** The table as it is now; immutable, rebuilt only after changes. */
  public MembershipView view() {
    return membership.view();
  }

  /** Cancels all timers; nothing is sent or changed any more. */
  public void stop() {
    stopped = true;
    context.timers.clear();
  }

  /**
   * Warm start of a simulation: makes other nodes known as Alive with incarnation 1, without
   * events, rumours or questions.
   */
  public void preload(List<NodeInfo> others, long now) {
    for (var info : others) {
      var record = context.table.add(info, now);
      context.table.setIncarnation(record, 1);
      context.table.setState(record, NodeState.ALIVE, now);
    }
    pushPulls.warmStart(now);
  }

  /**
   * For simulations: send calls do not return until {@link #unblockSends}. Probing and gossip stop
   * at their next one, as the loops of a blocked process do; timers and internal work go on.
   */
  public void blockSends() {
    probing.blockSends();
    gossiping.blockSends();
  }

  /** For simulations: all send calls return. */
  public void unblockSends(long now) {
    if (!stopped) {
      probing.unblockSends(now);
      gossiping.unblockSends(now);
      armTimers(now);
    }
  }

  /** For simulations: what the tables hold now, without the cost of a view. */
  public ProtocolState state() {
    return new ProtocolState(context, broadcasts, membership);
  }
}
