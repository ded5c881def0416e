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
 * The sender's copy of the member table. It keeps nodes that are dead or have left for as long as
 * their messages last, so that one which returns misses nothing. A node that only listens copies
 * just the members that it asks or has news of, until it needs a relay.
 */
final class Destinations {

  /** Outlasts every chunk that a peer may have got, so that the history repeats none. */
  private static final long RETENTION_NANOS = Backlog.MAX_AGE_NANOS + TimeUnit.SECONDS.toNanos(10);

  private static final int RELAY_CANDIDATES = 3;

  /** Others are asked only after this long. In a slow network, all would be asked otherwise. */
  private static final long CANDIDATE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Removing peers means looking at all of them, so it is done for many at a time. */
  private static final long EXPIRY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Stands for the local node, whatever its name. */
  final Peer local;

  /** Is shared by the routes to all peers. */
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

  /** Grows whenever a filter might select other peers. */
  long version() {
    return version;
  }

  Collection<Peer> others() {
    return inOrder.values();
  }

  /** Finds a peer without the sender's lock. */
  @Nullable Peer find(String name) {
    return byName.get(name);
  }

  @Nullable Peer findOrCopy(String name, long now) {
    if (!copiedAll) {
      host.node(name).ifPresent(node -> copy(node, now));
    }
    return find(name);
  }

  /** Copies the rest of the member table, once. From then on, news keeps the copy complete. */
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

  /** Takes news from the member table. */
  void update(Peer peer, Node node, long now) {
    version++;
    if (peer == local) {
      local.node = node;
      var namesake = byName.get(node.name()); // after this node has taken another name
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

  /** Removes the peers that have been gone for too long, and returns when to do so again. */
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
   * Picks a member at random that can pass frames on to the target. If none is known, this returns
   * null and names a few members to ask.
   */
  @Nullable Peer pickRelay(Peer target, long now, Consumer<Peer> ask) {
    if (candidatesAt != now) { // one scan serves all links of a round, of which thousands may ask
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
