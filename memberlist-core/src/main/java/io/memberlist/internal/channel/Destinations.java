package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.internal.channel.Peer.Support;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that this node can send to: a lazily filled copy of the member table. Nodes that are
 * dead or have left stay in it until the messages queued for them have expired, so that they still
 * get those messages if they return in time.
 */
final class Destinations {

  /**
   * How long an unused peer is remembered while it is not in the member list. A forgotten peer that
   * returns counts as new, and recent broadcasts are replayed to it. Waiting longer than broadcasts
   * are kept ensures that the replay holds none that the peer has already received.
   */
  private static final long RETENTION_NANOS = Backlog.MAX_AGE_NANOS + TimeUnit.SECONDS.toNanos(10);

  private static final int RELAY_CANDIDATES = 3;

  /**
   * To find a member that can forward messages (a relay), this node pings a few candidates. Each
   * gets this long to answer before another is pinged in its place. Without the wait, slow answers
   * would cause every member to be pinged.
   */
  private static final long CANDIDATE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** The minimum time between scans for expired peers, since each scan visits all peers. */
  private static final long EXPIRY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The peer for messages to the local node. It stays the same if the node changes its name. */
  final Peer local;

  /** Tracks whether this node is overloaded. All {@code Peer} objects share this instance. */
  final LocalHealth health = new LocalHealth();

  private final ChannelHost host;
  private final Backlog backlog;
  private final Map<String, Peer> inOrder = new LinkedHashMap<>();
  private final Map<String, Peer> byName = new ConcurrentHashMap<>();
  private final List<Peer> relays = new ArrayList<>();
  private long candidatesAt = Link.NEVER;
  private boolean copiedAll;
  private long version;
  private long nextExpiry = Long.MAX_VALUE;

  Destinations(ChannelHost host, Backlog backlog) {
    this.host = host;
    this.backlog = backlog;
    local = new Peer("", backlog, health);
    local.listed = true;
  }

  /**
   * Returns a counter that grows whenever a peer is updated or removed. A cached list of a
   * broadcast's receivers is valid only while the counter stays the same.
   */
  long version() {
    return version;
  }

  Collection<Peer> others() {
    return inOrder.values();
  }

  /** Returns the named peer, or null. It is safe to call without the {@link Sender}'s lock. */
  @Nullable Peer find(String name) {
    return byName.get(name);
  }

  @Nullable Peer findOrCopy(String name, long now) {
    if (!copiedAll) {
      host.node(name).ifPresent(node -> copy(node, now));
    }
    return find(name);
  }

  /**
   * Creates a {@code Peer} for every node in the host's member table that has none yet. This is
   * done only once; after that, {@link #update} applies each membership change.
   */
  void copyAll(long now) {
    if (!copiedAll) {
      copiedAll = true;
      host.allNodes().forEach(node -> copy(node, now));
    }
  }

  private void copy(Node node, long now) {
    var peer = named(node.name(), now);
    if (peer.node == null) {
      update(peer, node, now);
      peer.listedAt = Link.NEVER;
    }
  }

  /** Returns the peer that a message is addressed to, which need not be a member. */
  Peer named(String name, long now) {
    if (name.equals(host.localName())) {
      return local;
    }
    var peer = byName.get(name);
    if (peer == null) {
      peer = new Peer(name, backlog, health);
      byName.put(name, peer);
      inOrder.put(name, peer);
    }
    peer.usedAt = now;
    watchExpiry(peer);
    return peer;
  }

  /** Applies a change of the member table to a peer. */
  void update(Peer peer, Node node, long now) {
    version++;
    if (peer == local) {
      local.node = node;
      // If this node has been renamed, remove any entry that treats its new name as a remote peer.
      var namesake = byName.get(node.name());
      if (namesake != null) {
        remove(namesake, now);
      }
    } else {
      peer.update(node, now);
      watchExpiry(peer);
    }
  }

  private void watchExpiry(Peer peer) {
    if (!peer.listed) {
      nextExpiry = Math.min(nextExpiry, peer.usedAt + RETENTION_NANOS);
    }
  }

  /**
   * Removes the peers that are not in the member list and have been unused for {@link
   * #RETENTION_NANOS}. Returns when to call again.
   */
  long expire(long now) {
    if (nextExpiry <= now) {
      nextExpiry = Long.MAX_VALUE;
      for (var peer : List.copyOf(inOrder.values())) {
        if (!peer.listed && peer.usedAt + RETENTION_NANOS <= now) {
          remove(peer, now);
        } else {
          watchExpiry(peer);
        }
      }
      nextExpiry = Math.max(nextExpiry, now + EXPIRY_INTERVAL_NANOS);
    }
    return nextExpiry;
  }

  private void remove(Peer peer, long now) {
    version++;
    byName.remove(peer.name);
    inOrder.remove(peer.name);
    peer.listed = false;
    peer.heardAt = Link.NEVER;
    peer.links.forEach((channelBuffer, link) -> channelBuffer.remove(link, now));
  }

  /**
   * Picks a random member that can forward frames to the target, or returns null if none is known.
   *
   * @param ask pings a member to find out whether it supports channels and so can forward; used
   *     only while fewer than {@link #RELAY_CANDIDATES} suitable members are known
   */
  @Nullable Peer pickRelay(Peer target, long now, Consumer<Peer> ask) {
    if (candidatesAt != now) {
      // Scan for members that can forward (relays) only once per timestamp: thousands of send
      // queues may need one in the same pass of the send loop.
      candidatesAt = now;
      findRelays(target, now, ask);
    }
    if (relays.isEmpty()) {
      return null;
    }
    int index = host.random().nextInt(relays.size());
    var relay = relays.get(relays.get(index) == target ? (index + 1) % relays.size() : index);
    return relay == target ? null : relay;
  }

  private void findRelays(Peer target, long now, Consumer<Peer> ask) {
    copyAll(now);
    relays.clear();
    var unknown = new ArrayList<Peer>();
    int asked = 0;
    for (var peer : inOrder.values()) {
      if (peer.support == Support.UNKNOWN && peer.candidateAt > now - CANDIDATE_NANOS) {
        asked++;
      } else if (peer.isAwaited(now)
          && (!peer.route.isSilent(now) || peer.route.lastStreamSucceeded)) {
        if (peer.support == Support.CHANNELS) {
          relays.add(peer);
        } else if (peer.support == Support.UNKNOWN && peer != target) {
          unknown.add(peer);
        }
      }
    }
    for (int i = relays.size() + asked; i < RELAY_CANDIDATES && !unknown.isEmpty(); i++) {
      var candidate = unknown.remove(host.random().nextInt(unknown.size()));
      candidate.candidateAt = now;
      ask.accept(candidate);
    }
  }
}
