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
import io.memberlist.cluster.internal.standing.QuorumGuard;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides what the local instance owns. To gain its share, it learns who the others are, announces
 * that it is ready, has each of them confirm that, and waits out the delay of a takeover. It loses
 * the share at once when any condition for it fails.
 *
 * <p>The methods up to {@link #close} may be called from any thread, the others only in turn with
 * the channel.
 */
final class Participant implements ChannelHandler, NodeWatcher, QuorumGuard.User {

  static final String CHANNEL = "memberlist.ownership";

  /** The share holds only while no withdrawal has come since the one that it was decided after. */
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
    Supplier<String> local = () -> node.config().name(); // A join replaces a name that is taken.
    log = new OwnershipLog(local, settings);
    peers = new Announcements(node, channel, settings.candidates());
    own = new ApplicationOwners(channel, this::shardsOf, () -> channel.execute(this::shardsAdded));
    applications = new Applications(channel, peers, log, application, own, this::refresh);
    announcer = new Announcer(application, peers);
    quorum = new QuorumGuard(node, channel, settings.minMembers(), this);
    takeover =
        new Takeover(
            local, settings.takeoverDelay(), delay -> channel.schedule(delay, this::decide));
    notifier =
        new Notifier(node.channel(CHANNEL + ".listener", ChannelHandler.NONE), own, listener);
  }

  ApplicationOwners ownApplication() {
    return own;
  }

  ApplicationOwners application(String name) {
    return applications.get(name);
  }

  /** Returns what the instance owns at this instant, even if no timer has run since a pause. */
  Share share() {
    // The quorum returns only after the share of before the pause is gone, so it comes first.
    boolean good = quorum.isGood();
    var latest = decision;
    return good && isInForce(latest) ? latest.share : Share.NOTHING;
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
      // A node that has failed runs no more tasks, and has not told the listener.
      decision = Decision.NONE;
      notifier.deliverNow();
    }
    long after = value ? withdrawals.get() : withdrawals.incrementAndGet();
    channel.execute(
        () -> {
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
    membershipVersion = -1; // A new run can reach the same version as the last one.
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

  /** Ownership follows failures in the member list. */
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
    peers.askAll(); // The answers show whether another instance has a different count.
    refresh();
    notifier.shardsMayHaveMoved();
  }

  /** Brings everything up to date with the member list and the announcements. */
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
    log.status(decision.status, own.division().names().size(), now);
    if (!share.hasKeysOf(previous) || !names.equals(own.division().names())) {
      notifier.keysMoved();
    } else if (conflictChanged || !share.equals(previous)) {
      notifier.shardsMayHaveMoved();
    }
  }

  private Status statusWith(Share share, boolean willing) {
    // After a close on another thread, the quorum looks as it does after a pause.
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

  /** A caller is confirmed only after this instance has given up what is the caller's. */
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
    // A member that was restarted quickly may differ in nothing but its incarnation.
    if (heldBack
        || node.membershipVersion() != membershipVersion
        || applications.isWaiting()
        || (announced && counts.conflict() != null)) {
      refresh();
    }
    log.tick(channel.nanoTime());
  }
}
