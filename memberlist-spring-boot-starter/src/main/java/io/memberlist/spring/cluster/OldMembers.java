package io.memberlist.spring.cluster;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.broadcast.ClusterBroadcast;
import io.memberlist.broadcast.ClusterBroadcastOptions;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import io.memberlist.spring.discovery.ServiceTags;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges events with applications whose version has no channels. They read and write {@link
 * Envelope}s, and gossip on every small one that is new to them.
 */
final class OldMembers {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /** Peers choose the names. */
  private static final int MOST_PUBLISHERS = 10_000;

  /** A larger envelope does not fit into a packet, whatever a member is willing to gossip. */
  private static final int LARGEST_GOSSIP_BYTES = 1500;

  private final EventReader reader;
  private final ClusterEventCounts counts;
  private final int gossipBytes;

  /** Only remembers what was received: with a gossip limit of 0 its queue stays empty. */
  private final ClusterBroadcast known;

  private final Set<String> publishers = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean namedStranger = new AtomicBoolean();

  OldMembers(ClusterBroadcastOptions options, EventReader reader, ClusterEventCounts counts) {
    this.reader = reader;
    this.counts = counts;
    this.gossipBytes =
        Math.max(
            ClusterBroadcastOptions.DEFAULT.maxGossipBytes(),
            Math.min(options.maxGossipBytes(), LARGEST_GOSSIP_BYTES));
    this.known =
        new ClusterBroadcast(options.withMaxGossipBytes(0), System::nanoTime, new Nobody());
  }

  /**
   * Delivers an envelope, unless it is a duplicate.
   *
   * @param relay gets a new envelope that was gossiped, whose sender relies on others to spread it
   */
  void receive(byte[] message, Consumer<byte[]> relay) {
    if (Envelope.isCopy(message) || !known.received(message)) {
      counts.count(Outcome.DUPLICATE, 1);
      return;
    }
    Envelope envelope;
    try {
      envelope = Envelope.decode(message);
    } catch (RuntimeException e) {
      reader.malformed(e);
      return;
    }
    if (publishers.size() < MOST_PUBLISHERS) {
      publishers.add(envelope.origin());
    }
    if (message.length <= gossipBytes) {
      relay.accept(message);
    }
    reader.receive(envelope);
  }

  /**
   * Returns whether a member without channels is an application, not a Go program. An application
   * that does not announce its name is known by its events, or by looking like the local one.
   */
  boolean isApplication(Node member, Memberlist node) {
    var tags = member.tags().keySet();
    if (tags.contains(ServiceTags.APP) || publishers.contains(member.name())) {
      return true;
    }
    boolean alike =
        node.node(node.config().name())
            .filter(local -> local.tags().keySet().equals(tags))
            .filter(local -> (local.meta().length == 0) == (member.meta().length == 0))
            .filter(local -> local.versions().equals(member.versions()))
            .isPresent();
    if (!alike && !namedStranger.getAndSet(true)) {
      log.info(
          "Members without channels and without the tag {}, such as {}, are taken for Go programs"
              + " and get no cluster events",
          ServiceTags.APP,
          EventLosses.printable(member.name()));
    }
    return alike;
  }

  /** Encodes a local event, padded so that the member does not gossip it on. */
  byte[] encode(Envelope envelope) {
    return envelope.encodeCopy(gossipBytes + 1);
  }

  private static final class Nobody implements ClusterBroadcast.Cluster {

    @Override
    public int numNodes() {
      return 1;
    }

    @Override
    public void sendReliable(byte[] message) {
      throw new UnsupportedOperationException("events are published on a channel");
    }
  }
}
