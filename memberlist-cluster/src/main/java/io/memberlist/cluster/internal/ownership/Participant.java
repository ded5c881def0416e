package io.memberlist.cluster.internal.ownership;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.ManagedOwnership.Status;
import io.memberlist.cluster.OwnershipChange;
import io.memberlist.cluster.internal.NodeExecutor;
import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides which keys and shards the local instance owns. Before it owns any, the instance discovers
 * the other instances, tells them that it is ready to own keys, has each of them confirm that, and
 * waits for a delay in which the previous owners can give the keys up. It gives up everything as
 * soon as a precondition no longer holds.
 *
 * <p>The methods down to {@link #close} are thread-safe. Call the others only from the callbacks
 * and tasks of the channel, which run one at a time.
 */
final class Participant implements ChannelHandler, NodeWatcher, QuorumGuard.User {

  static final String CHANNEL = "memberlist.ownership";

  /**
   * What this instance owns, and its status, as last computed.
   *
   * @param withdrawals how many calls of {@code setReady(false)} had been processed when this
   *     decision was made. {@code isInForce} compares it with the current count, so that a later
   *     call on any thread invalidates the decision at once.
   */
  private record Decision(Share share, Status status, long withdrawals) {
    static final Decision NONE = new Decision(Share.NOTHING, Status.NOT_READY, 0);
  }

  private final Memberlist node;
  private final Channel channel;
  private final String application;
  private final OwnershipLog log;
  private final Announcements peers;
  private final Applications applications;
  private final ApplicationOwners own;
  private final Announcer announcer;
  private final QuorumGuard quorum;
  private final Takeover takeover;
  private final Notifier notifier;
  private final ShardCounts counts = new ShardCounts();
  private final AtomicLong withdrawals = new AtomicLong();

  private final AtomicBoolean mayLogEarlyCall = new AtomicBoolean(true);

  /** Completes when this instance first owns keys. */
  final CompletableFuture<Void> firstShare = new CompletableFuture<>();

  /** Runs on each thread that asks what this instance owns before that. */
  volatile Runnable earlyCall = () -> {};

  private volatile Decision decision = Decision.NONE;
  private volatile boolean closed;

  private boolean ready;
  private long readyAfter;
  private boolean announced;
  private long membershipVersion;
  private List<String> others = List.of();

  Participant(
      Memberlist node,
      Channel channel,
      OwnershipSettings settings,
      Consumer<OwnershipChange> listener) {
    this.node = node;
    this.channel = channel;
    application = settings.application();
    // The name is not cached, because a join renames the node if its name is already taken.
    Supplier<String> local = () -> node.config().name();
    log = new OwnershipLog(local, settings);
    peers = new Announcements(node, channel, settings.candidates());
    own =
        new ApplicationOwners(
            channel,
            this::shardsOf,
            this::noteIfAskedEarly,
            () -> channel.execute(this::shardsAdded));
    applications = new Applications(channel, peers, log, application, own, this::refresh);
    announcer = new Announcer(application, peers);
    quorum = new QuorumGuard(node, channel, settings.minMembers(), this);
    takeover =
        new Takeover(
            local, settings.takeoverDelay(), delay -> channel.schedule(delay, this::decide));
    notifier = new Notifier(NodeExecutor.open(node, CHANNEL + ".listener"), own, listener);
  }

  ApplicationOwners ownApplication() {
    return own;
  }

  ApplicationOwners application(String name) {
    return applications.get(name);
  }

  /**
   * Returns what this instance owns right now. After a process pause that is nothing, even before a
   * timer has detected the pause.
   */
  Share share() {
    // Read decision (the cached ownership) after isGood(), which is false from a process pause
    // until decision has been recomputed. The opposite order could return keys that another
    // instance took over during the pause.
    boolean good = quorum.isGood();
    var latest = decision;
    return good && isInForce(latest) ? latest.share : Share.NOTHING;
  }

  /**
   * Reports, and logs once, that the application asks what it owns before this instance first owns
   * keys. A call from the listener is not logged, because the listener is called again when the
   * keys arrive.
   */
  void noteIfAskedEarly() {
    if (firstShare.isDone()) {
      return;
    }
    earlyCall.run();
    if (!notifier.isDeliveringThread() && mayLogEarlyCall.getAndSet(false)) {
      log.askedEarly();
    }
  }

  private Set<Integer> shardsOf(ShardSet set) {
    var mine = share().of(set);
    return counts.mayOwn(set) ? mine : Set.of();
  }

  Status status() {
    var latest = decision;
    if (!isInForce(latest)) {
      return Status.NOT_READY;
    }
    return latest.status == Status.OWNING && !quorum.isGood() ? Status.TAKING_OVER : latest.status;
  }

  private boolean isInForce(Decision latest) {
    return latest.withdrawals == withdrawals.get() && node.status() == Memberlist.Status.RUNNING;
  }

  void setReady(boolean value) {
    if (value && !channel.isRunning()) {
      throw new IllegalStateException(
          "The node is stopped or its ownership is closed; declare it ready after it has joined");
    }
    boolean untold = !decision.share.isEmpty() || notifier.isDue();
    if (!value && !closed && !channel.isRunning() && untold) {
      // The local node has failed and runs no more tasks, so use this thread to tell the
      // application's listener that this instance no longer owns any keys.
      decision = Decision.NONE;
      notifier.deliverNow();
    }
    long after = value ? withdrawals.get() : withdrawals.incrementAndGet();
    channel.execute(() -> {
      ready = value;
      readyAfter = after;
      refresh();
    });
  }

  void close() {
    closed = true;
    withdrawals.incrementAndGet();
    peers.sayGoodbye(new Announcement(application, false, List.of(), ShardAssignment.EMPTY));
    channel.close();
    notifier.close();
  }

  @Override
  public void started() {
    ready = false;
    announced = false;
    peers.clear();
    // Force a read of the member list, whose version may repeat after a restart.
    membershipVersion = -1;
    decide();
    quorum.started();
    notifier.started();
    applications.started();
    refresh();
  }

  @Override
  public void stopping() {
    ready = false;
    refresh();
  }

  @Override
  public void received(String sender, byte[] message) {
    if (quorum.received(sender, message)
        || message.length == 0
        || (message[0] != Announcement.ASK && message[0] != Announcement.TELL)) {
      return;
    }
    try {
      var announcement = Announcement.decode(message);
      peers.received(sender, announcement, message[0] == Announcement.ASK);
      if (!announcement.application().equals(application)) {
        log.compare(
            sender, announcement.shards(), applications.shardSets(announcement.application()));
      }
      refresh();
    } catch (IOException e) {
      log.unreadable(sender, e);
    }
  }

  /**
   * Tells the channel to assume that {@code member}, from which nothing has arrived, has sent
   * nothing. Otherwise the channel would report possible message loss to {@link #missed} when the
   * member fails. This class needs no such report, because it watches the member list for failures.
   */
  @Override
  public boolean maySend(Node member) {
    return false;
  }

  @Override
  public void missed(Gap gap) {
    peers.askAgain(gap.sender());
    refresh();
  }

  @Override
  public void membersChanged() {
    refresh();
  }

  @Override
  public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
    peers.refused(member.name());
    refresh();
  }

  private void shardsAdded() {
    // Ask the peers for their state, to see if any has a different number of shards in the new set.
    peers.askAll();
    refresh();
    notifier.shardsMayHaveMoved();
  }

  /**
   * Rereads the member list if it has changed, sends this instance's state to the peers that need
   * it, and recomputes which keys and shards this instance owns.
   */
  void refresh() {
    long version = node.membershipVersion();
    if (version != membershipVersion || version == 0) {
      membershipVersion = version;
      peers.readMembers();
    }
    announcer.announce(announced, own, applications.names());
    others =
        peers.thatSaid(said -> said.application().equals(application)).stream()
            .map(Node::name)
            .toList();
    quorum.membersChanged();
    decide();
  }

  private void decide() {
    boolean willing = ready && peers.local() != null;
    boolean before = announced;
    long now = channel.nanoTime();
    boolean conflictChanged = counts.update(own.shardSets(), peers.shardsOfReady(application), now);
    boolean waits = willing && counts.mustWait(before, now);
    log.waiting(waits ? counts.conflict() : null);
    announced =
        willing && !waits && quorum.hasMajority() && (before || applications.hasHeardFromAll());
    var names = own.division().names();
    applications.update(announced ? peers.local() : null);
    var lag = announcer.announce(announced, own, applications.names());
    if (announced && !before) {
      quorum.confirm();
    }
    var division = announced && quorum.isConfirmed() ? own.division() : Division.NOBODY;
    var dissent = peers.dissenting(application, division.roster());
    var share = takeover.update(division, dissent, now, lag);
    counts.owning(share.isEmpty() ? List.of() : own.shardSets());
    var previous = decision.share;
    decision = new Decision(share, statusWith(share, willing), readyAfter);
    if (!share.isEmpty()) {
      firstShare.complete(null);
    }
    log.status(decision.status, own.division().names().size(), now);
    if (!share.hasKeysOf(previous) || !names.equals(own.division().names())) {
      notifier.keysMoved();
    } else if (conflictChanged || !share.equals(previous)) {
      notifier.shardsMayHaveMoved();
    }
  }

  private Status statusWith(Share share, boolean willing) {
    // Another thread may have closed the channel, which leaves this instance owning nothing.
    // Without the isRunning() check, that would be reported as TAKING_OVER (about to own keys).
    if (!willing || !channel.isRunning()) {
      return Status.NOT_READY;
    }
    if (!quorum.hasMajority()) {
      return Status.NO_MAJORITY;
    }
    return share.isEmpty() ? Status.TAKING_OVER : Status.OWNING;
  }

  @Override
  public Collection<String> instances() {
    return others;
  }

  /**
   * Returns whether this instance has processed the ownership state sent by the peer {@code
   * caller}, and so has given up the keys that move to that peer. The peer waits for this
   * confirmation before it takes them over. Refreshes first if the member list has changed, because
   * the owners depend on that list too.
   */
  @Override
  public boolean acknowledges(String caller) {
    if (node.membershipVersion() != membershipVersion) {
      refresh();
    }
    return peers.hasAnnounced(caller);
  }

  @Override
  public void standingChanged() {
    decide();
  }

  @Override
  public void tick() {
    boolean heldBack = announcer.tick();
    // Poll the membership version, because a member that restarts quickly may change only its
    // incarnation, which does not trigger membersChanged().
    if (heldBack
        || node.membershipVersion() != membershipVersion
        || applications.isWaiting()
        || (announced && counts.conflict() != null)) {
      refresh();
    }
    log.tick(channel.nanoTime());
  }
}
