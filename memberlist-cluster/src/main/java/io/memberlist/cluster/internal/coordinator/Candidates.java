package io.memberlist.cluster.internal.coordinator;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Channel;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.Roster;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The other instances, and how this one compares with them. */
final class Candidates {

  /**
   * Says whether instances have gone away without a word.
   *
   * @param ofHolder whether one of them may have had a duty while this instance was settled
   * @param agoNanos for how long the last of them has been known to be gone
   */
  record UnheardLoss(boolean any, boolean ofHolder, long agoNanos) {}

  /** An instance that is not listed here, with the time of its last question and its last word. */
  private record Stranger(long askedAt, Status status) {}

  /** Uptimes that differ by less, or by less than clocks drift, do not tell who was first. */
  private static final long UPTIME_MARGIN_NANOS = Duration.ofMillis(100).toNanos();

  private static final int DRIFT_DIVISOR = 400;
  private static final long STRANGER_NANOS = Duration.ofSeconds(5).toNanos();

  /**
   * An instance that has just joined is listed within this time, unless its name is still taken.
   */
  private static final long LISTING_NANOS = Duration.ofSeconds(1).toNanos();

  /** A status is taken to be no older than this when it arrives. */
  private static final long TRANSIT_NANOS = Duration.ofMillis(500).toNanos();

  private static final int MOST_STRANGERS = 100;

  /** For this long after its start, an instance distrusts its own clock more than another's. */
  private static final long NEWCOMER_NANOS = Duration.ofSeconds(10).toNanos();

  private final Memberlist node;
  private final Channel channel;
  private final Roster roster;
  private final Map<String, Peer> candidates = new TreeMap<>();

  /**
   * The instances that have asked before they were listed here. A restarted instance knows this one
   * sooner than this one knows it, and must not miss what happens then.
   */
  private final Map<String, Stranger> strangers = new TreeMap<>();

  /** The instances that have gone away without a word. That of a leave may still be under way. */
  private final List<Peer> goneUnheard = new ArrayList<>();

  private List<String> counted = List.of();
  private long startId;
  private long start;
  private long startedAt;
  private boolean lastOneLeft;
  private boolean replacedUnheard;
  private boolean heardAny;
  private boolean olderVersion;
  private Readiness readiness = new Readiness(true);

  Candidates(Memberlist node, Channel channel, Roster roster) {
    this.node = node;
    this.channel = channel;
    this.roster = roster;
  }

  /** Begins anew for a start of the node, which may have been running for a while. */
  void reset(Node local, boolean ready) {
    readiness = new Readiness(ready);
    olderVersion = false;
    candidates.clear();
    strangers.clear();
    goneUnheard.clear();
    heardAny = false;
    counted = List.of();
    startId = channel.random().nextLong();
    startedAt = channel.nanoTime() - age(local);
    long announced = roster.start(local);
    start = announced >= 0 ? announced : Math.max(1, local.stateChange().toEpochMilli());
  }

  /** Returns the nanoseconds since a member's state changed. */
  long age(Node member) {
    return Math.max(
        0, CoordinatorSettings.nanos(Duration.between(member.stateChange(), channel.now())));
  }

  /** Returns the nanoseconds since this instance started or another one went away. */
  long sinceLastLoss(Node local) {
    return sinceLastChange(local, member -> member.state().deadOrLeft());
  }

  /** Returns the nanoseconds since this instance or one of the matching ones changed its state. */
  long sinceLastChange(Node local, Predicate<Node> filter) {
    return node.allNodes().stream()
        .filter(member -> filter.test(member) && roster.includes(local, member))
        .mapToLong(this::age)
        .reduce(age(local), Math::min);
  }

  /** Follows the member list, and returns the instances that are new or have changed. */
  List<Peer> refresh(Node local) {
    long now = channel.nanoTime();
    var changed = new ArrayList<Peer>();
    var listed = new TreeMap<String, Node>();
    for (var member : node.members()) {
      if (!member.name().equals(local.name()) && roster.includes(local, member)) {
        listed.put(member.name(), member);
      }
    }
    for (var peer : List.copyOf(candidates.values())) {
      peer.aliveAt = peer.isAlive() ? now : peer.aliveAt;
      if (!listed.containsKey(peer.name())) {
        candidates.remove(peer.name());
        peer.left = node.node(peer.name()).filter(m -> m.state() == NodeState.LEFT).isPresent();
        lastOneLeft = peer.left;
        if (peer.takesPart() && peer.status == null) {
          peer.goneAt = now;
          goneUnheard.add(peer);
        }
      }
    }
    for (var member : listed.values()) {
      long announced = roster.start(member);
      var peer = candidates.get(member.name());
      // A process that was replaced under the same name shows only in its incarnation and start.
      if (peer == null
          || peer.node.incarnation() != member.incarnation()
          || !peer.node.address().equals(member.address())
          || peer.announcedStart != announced) {
        peer = peer == null ? new Peer(member, announced, roster.isReady(member), now) : peer;
        peer.found = !heardAny || (peer.found && peer.announcedStart == announced);
        candidates.put(member.name(), peer);
        changed.add(peer);
      }
      peer.node = member;
      peer.seemsReady = roster.isReady(member);
      peer.announcedStart = announced;
    }
    recount();
    return changed;
  }

  /** Notes a status, and returns the peer, which is a new one if the sender has been restarted. */
  Peer heard(Peer sender, Status status) {
    var peer = sender;
    if (peer.status != null && peer.status.startId() != status.startId()) {
      peer = replace(sender);
    }
    replacedUnheard |= peer.mayHoldUnheard() && isFromALaterProcess(status, peer);
    heardAny = true;
    peer.status = status;
    peer.upSince = channel.nanoTime() - status.uptimeNanos();
    peer.refusal = null;
    if (status.answer() != 0 && status.answer() == peer.question) {
      peer.question = 0;
      peer.introduced = true;
    }
    recount();
    return peer;
  }

  /**
   * A process that is younger than its entry has replaced the one that was listed. A slow status
   * also seems too young, so the start in the metadata decides where there is one.
   */
  private boolean isFromALaterProcess(Status status, Peer peer) {
    boolean sameStart = peer.listedStart > Roster.BY_NAME && status.start() == peer.listedStart;
    long listedFor = channel.nanoTime() - peer.listedAt;
    return !sameStart && status.uptimeNanos() < listedFor - TRANSIT_NANOS;
  }

  /** Notes a refusal. Returns a peer that must be asked again, as the refusal may be outdated. */
  Optional<Peer> refused(Peer peer, Refusal reason) {
    if (peer.status != null) {
      return Optional.of(replace(peer));
    }
    peer.refusal = reason;
    peer.question = 0;
    recount();
    return Optional.empty();
  }

  private Peer replace(Peer former) {
    former.aliveAt = former.isAlive() ? channel.nanoTime() : former.aliveAt;
    var peer = new Peer(former.node, former.announcedStart, former.seemsReady, channel.nanoTime());
    candidates.put(peer.name(), peer);
    recount();
    return peer;
  }

  private void recount() {
    counted = all().stream().filter(Peer::counts).map(Peer::name).toList();
    olderVersion = any(Peer::isOlderVersion);
  }

  boolean hasOlderVersion() {
    return olderVersion;
  }

  /**
   * Follows the readiness of all. A coordinator that becomes ready moves nothing, so needs no wait.
   */
  void observeReadiness(boolean ready, boolean coordinator, long now) {
    readiness = ready && coordinator ? new Readiness(true) : readiness;
    readiness.observe(ready, now);
    all().forEach(peer -> peer.readiness.observe(peer.seemsReady, now));
  }

  boolean isReady() {
    return readiness.isReady();
  }

  /** Moves this instance behind a peer that has clearly been running longer. */
  boolean queueBehind(Peer peer) {
    long uptime = uptimeNanos();
    boolean older =
        peer.status != null
            ? peer.status.uptimeNanos() > uptime + UPTIME_MARGIN_NANOS + uptime / DRIFT_DIVISOR
            : uptime < NEWCOMER_NANOS && peer.start() > channel.now().toEpochMilli() + 1000;
    if (!older || start == Roster.BY_NAME || isOlder(peer) || peer.start() == Long.MAX_VALUE) {
      return false;
    }
    start = Math.max(start, peer.start() + 1);
    roster.announce(start);
    return true;
  }

  /** Returns whether the peer started before this instance. */
  boolean isOlder(Peer peer) {
    return peer.start() == start ? peer.name().compareTo(localName()) < 0 : peer.start() < start;
  }

  boolean any(Predicate<Peer> filter) {
    return all().stream().anyMatch(filter);
  }

  @Nullable Peer get(String name) {
    return candidates.get(name);
  }

  Collection<Peer> all() {
    return candidates.values();
  }

  /** Returns the names of the peers that count towards the minimum number of instances. */
  List<String> counted() {
    return counted;
  }

  /** Returns whether the instance that went away last said goodbye. */
  boolean lastOneLeft() {
    return lastOneLeft;
  }

  /** Sends a message to the peers that take part. */
  void tell(CoordinatorMessage message) {
    long now = channel.nanoTime();
    strangers.keySet().removeAll(candidates.keySet());
    strangers.values().removeIf(stranger -> now - stranger.askedAt > STRANGER_NANOS);
    var names = new ArrayList<>(strangers.keySet());
    all().stream().filter(Peer::takesPart).forEach(peer -> names.add(peer.name()));
    tell(names, message);
  }

  /** Notes a status of an instance that is not listed here, or was not when it last asked. */
  void followStranger(String name, Status status) {
    boolean hasRoom = strangers.size() < MOST_STRANGERS || strangers.containsKey(name);
    if (status.question() != 0 && !candidates.containsKey(name) && hasRoom) {
      strangers.put(name, new Stranger(channel.nanoTime(), status));
    } else {
      strangers.computeIfPresent(name, (key, before) -> new Stranger(before.askedAt, status));
    }
  }

  /** Returns whether an instance has just asked, and is about to be listed. */
  boolean expectsStranger() {
    return anyStranger(LISTING_NANOS, status -> true);
  }

  /**
   * Returns whether an instance that is not listed here has lately asked, and said such a thing.
   */
  boolean anyStranger(Predicate<Status> filter) {
    return anyStranger(STRANGER_NANOS, filter);
  }

  private boolean anyStranger(long withinNanos, Predicate<Status> filter) {
    long now = channel.nanoTime();
    return strangers.entrySet().stream()
        .filter(each -> !candidates.containsKey(each.getKey()))
        .map(Map.Entry::getValue)
        .anyMatch(each -> now - each.askedAt < withinNanos && filter.test(each.status));
  }

  /** Returns whether a peer still does not list this instance, although it has had the time. */
  boolean keepsOverlooking(Peer peer) {
    return peer.overlooksLocal && channel.nanoTime() - peer.listedAt >= LISTING_NANOS;
  }

  /** Returns what has been lost since the last call. */
  UnheardLoss takeUnheardLoss() {
    long now = channel.nanoTime();
    var silent =
        goneUnheard.stream()
            .filter(peer -> !peer.left || now - peer.aliveAt > TRANSIT_NANOS)
            .toList();
    goneUnheard.removeAll(silent);
    boolean ofHolder = replacedUnheard || silent.stream().anyMatch(peer -> peer.found);
    long ago = replacedUnheard ? 0 : silent.stream().mapToLong(p -> now - p.goneAt).min().orElse(0);
    replacedUnheard = false;
    return new UnheardLoss(ofHolder || !silent.isEmpty(), ofHolder, ago);
  }

  /** Notes the last status of an instance, which the news of its leave may have overtaken. */
  void retired(String name) {
    goneUnheard.removeIf(peer -> peer.name().equals(name));
  }

  /** Returns whether an instance that may have, or have had, the role has yet to be heard. */
  boolean awaitsFirstWord() {
    return any(Peer::mayHoldUnheard) || goneUnheard.stream().anyMatch(peer -> peer.found);
  }

  void tell(List<String> names, CoordinatorMessage message) {
    if (!names.isEmpty() && channel.isRunning()) {
      channel.send(names, message.encode());
    }
  }

  String localName() {
    return node.config().name();
  }

  long startId() {
    return startId;
  }

  long start() {
    return start;
  }

  long uptimeNanos() {
    return channel.nanoTime() - startedAt;
  }
}
