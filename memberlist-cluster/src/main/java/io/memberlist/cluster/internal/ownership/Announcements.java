package io.memberlist.cluster.internal.ownership;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.standing.BestEffort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges announcements (an instance's application, readiness and shard sets) with the members
 * that may run an application whose key owners this node tracks. Once a node has asked another for
 * its announcement, both send each other every later change.
 *
 * <p>Publishing this state in the node's gossiped metadata would need no extra messages, but the
 * metadata may be full or be controlled by the user's {@code Delegate}.
 */
final class Announcements {

  /**
   * How long after its last state message a peer is remembered while it is not in the member list.
   * A message can arrive before its sender appears in that list.
   */
  private static final long UNLISTED_NANOS = SECONDS.toNanos(60);

  /**
   * Limits the peers whose state is stored to the size of the member list plus this number. The
   * extra room is for senders that are not in that list. At the limit, messages from new senders
   * are dropped. If this node needs such a sender's state, it asks once the sender is in the list.
   */
  private static final int MOST_UNLISTED = 1024;

  private record Message(Announcement content, byte type) {}

  private static final class Peer {
    /** This peer's entry in the local member list, or null while it is not in that list. */
    @Nullable Node member;

    @Nullable Announcement said;
    @Nullable Announcement told;
    boolean inTouch;
    boolean toAsk;
    boolean awaited;
    boolean refusedOnce;
    long heardAt;
  }

  private final Memberlist node;
  private final Channel channel;
  private final BiPredicate<String, Node> candidates;
  private final Map<String, Peer> peers = new TreeMap<>();
  private @Nullable Node local;
  private volatile List<String> audience = List.of();

  Announcements(Memberlist node, Channel channel, BiPredicate<String, Node> candidates) {
    this.node = node;
    this.channel = channel;
    this.candidates = candidates;
  }

  void clear() {
    peers.clear();
    local = null;
  }

  /** Returns the local node, unless it has left. */
  @Nullable Node local() {
    return local;
  }

  /**
   * Updates {@code peers} from the member list. Peers that are new or may have restarted are
   * marked, so that {@code send} can ask them for their key-ownership state.
   */
  void readMembers() {
    var members = new TreeMap<String, Node>();
    node.members().forEach(member -> members.put(member.name(), member));
    var before = local;
    local = members.remove(node.config().name());
    if (local != null && before != null && local.incarnation() != before.incarnation()) {
      // This node's incarnation number rises when it refutes a rumor of its failure. Peers may have
      // declared it dead and stopped sending it their key-ownership state, so ask all for it again.
      askAll();
    }
    members.keySet().forEach(name -> peers.computeIfAbsent(name, key -> new Peer()));
    peers.forEach((name, peer) -> follow(peer, members.get(name)));
    long now = channel.nanoTime();
    peers
        .values()
        .removeIf(p -> p.member == null && (!p.inTouch || now - p.heardAt > UNLISTED_NANOS));
  }

  private static void follow(Peer peer, @Nullable Node member) {
    var before = peer.member;
    peer.member = member;
    if (member == null) {
      if (before != null) {
        peer.said = null;
        peer.told = null;
      }
    } else if (before == null
        || before.incarnation() != member.incarnation()
        || !Arrays.equals(before.meta(), member.meta())) {
      peer.toAsk = true;
    }
  }

  void askAll() {
    peers.values().forEach(peer -> peer.toAsk = true);
  }

  /**
   * Makes the next {@code send} exchange key-ownership state with the named peer again, after a
   * message was lost or refused. Even if this node does not need the peer's state, the peer may
   * have asked for this node's state in the lost message.
   */
  void askAgain(String name) {
    var peer = peers.get(name);
    if (peer != null) {
      peer.inTouch = true;
      peer.toAsk = true;
      peer.told = null;
    }
  }

  void received(String sender, Announcement announcement, boolean asks) {
    if (!peers.containsKey(sender) && peers.size() >= node.numMembers() + MOST_UNLISTED) {
      return;
    }
    var peer = peers.computeIfAbsent(sender, name -> new Peer());
    peer.said = announcement;
    peer.heardAt = channel.nanoTime();
    peer.inTouch = true;
    peer.awaited = false;
    peer.refusedOnce = false;
    if (asks) {
      peer.told = null;
    }
  }

  void refused(String name) {
    var peer = peers.get(name);
    if (peer == null) {
      return;
    }
    if (peer.said != null && !peer.refusedOnce) {
      // The peer refused a message as if it did not have this channel open, yet this node has heard
      // from it on this channel. The refusal may date from before it opened the channel, so retry
      // once.
      peer.refusedOnce = true;
      askAgain(name);
    } else {
      peer.said = null;
      peer.inTouch = false;
      peer.awaited = false;
    }
  }

  /**
   * Sends this node's key-ownership state, {@code own}, to two groups: the peers whose state it
   * needs, with a request to reply, and the peers that already exchange state with it but have not
   * been sent its latest.
   */
  void send(Announcement own, Collection<String> applications) {
    var brief = own.withoutRoster();
    var receivers = new LinkedHashMap<Message, List<String>>();
    peers.forEach((name, peer) -> {
      var member = peer.member;
      if (member == null) {
        return;
      }
      boolean asks = peer.toAsk && (peer.inTouch || isCandidate(member, applications));
      boolean sibling = peer.said != null && peer.said.application().equals(own.application());
      var content = sibling ? own : brief;
      if (asks || (peer.inTouch && !content.equals(peer.told))) {
        peer.awaited |= asks && peer.said == null;
        peer.told = content;
        var message = new Message(content, asks ? Announcement.ASK : Announcement.TELL);
        receivers.computeIfAbsent(message, key -> new ArrayList<>()).add(name);
      }
      peer.toAsk = false;
    });
    receivers.forEach((message, names) -> send(names, message.content, message.type));
    audience = members(peer -> peer.inTouch || peer.awaited).stream().map(Node::name).toList();
  }

  /**
   * Sends {@code own}, this node's last key-ownership state before it closes the channel, to the
   * peers that exchange such state with it or have been asked for theirs. Thread-safe.
   */
  void sayGoodbye(Announcement own) {
    send(audience, own, Announcement.TELL);
  }

  private void send(List<String> names, Announcement own, byte type) {
    if (!names.isEmpty()) {
      BestEffort.sendIfRunning(channel, names, own.encode(type));
    }
  }

  private boolean isCandidate(Node member, Collection<String> applications) {
    return applications.stream().anyMatch(application -> candidates.test(application, member));
  }

  boolean hasAnnounced(String name) {
    var peer = peers.get(name);
    return peer != null && peer.member != null && peer.said != null;
  }

  /**
   * Returns the members that may run the application and have not yet answered this node's request
   * to say whether they are ready to own keys.
   */
  List<String> awaited(String application) {
    return members(peer -> peer.awaited).stream()
        .filter(member -> candidates.test(application, member))
        .map(Node::name)
        .toList();
  }

  void stopAwaiting(List<String> names) {
    peers.forEach((name, peer) -> peer.awaited &= !names.contains(name));
  }

  /**
   * Returns the names of the peers that have announced a shard assignment other than {@code own},
   * grouped by their assignment. Only instances of {@code application} that are ready to own shards
   * are included.
   */
  Map<ShardAssignment, Set<String>> dissenting(String application, ShardAssignment own) {
    var dissent = new HashMap<ShardAssignment, Set<String>>();
    peers.forEach((name, peer) -> {
      var said = peer.member == null ? null : peer.said;
      if (said != null
          && said.ready()
          && said.application().equals(application)
          && !said.roster().equals(own)
          && !said.roster().equals(ShardAssignment.EMPTY)) {
        dissent.computeIfAbsent(said.roster(), key -> new HashSet<>()).add(name);
      }
    });
    return dissent;
  }

  /**
   * Returns the named sets of shards that an application's other instances use, by instance name.
   * Only instances that are ready to own shards are included.
   */
  Map<String, List<ShardSet>> shardsOfReady(String application) {
    var shards = new TreeMap<String, List<ShardSet>>();
    peers.forEach((name, peer) -> {
      var said = peer.member == null ? null : peer.said;
      if (said != null && said.ready() && said.application().equals(application)) {
        shards.put(name, said.shards());
      }
    });
    return shards;
  }

  /**
   * Returns the other members whose last state message ({@code said}) matches {@code filter},
   * sorted by name.
   */
  List<Node> thatSaid(Predicate<Announcement> filter) {
    return members(peer -> peer.said != null && filter.test(peer.said));
  }

  private List<Node> members(Predicate<Peer> filter) {
    var members = new ArrayList<Node>();
    for (var peer : peers.values()) {
      if (peer.member != null && filter.test(peer)) {
        members.add(peer.member);
      }
    }
    return members;
  }
}
