package io.memberlist.spring.internal.events.legacy;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.UntrustedText;
import io.memberlist.broadcast.ClusterBroadcast;
import io.memberlist.broadcast.ClusterBroadcastOptions;
import io.memberlist.internal.channel.Fingerprint;
import io.memberlist.spring.cluster.ClusterEventCounts;
import io.memberlist.spring.cluster.ClusterEventCounts.Outcome;
import io.memberlist.spring.discovery.ServiceTags;
import io.memberlist.spring.internal.ApplicationInstances;
import io.memberlist.spring.internal.events.EventReader;
import io.memberlist.spring.internal.events.EventSettings;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges events with applications whose version has no channels. They read and write {@link
 * Envelope}s, and pass on by gossip every small one that is new to them.
 */
public final class OldMembers {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /** Limits the set of publisher names, because other members can send any number. */
  private static final int MOST_PUBLISHERS = 10_000;

  /** Caps the configured {@code maxGossipBytes}, since a larger envelope fits into no packet. */
  private static final int LARGEST_GOSSIP_BYTES = 1500;

  /**
   * The cached result of checking whether a member is a Go program. It holds only for this address
   * and incarnation, since the member may be a different program once either changes.
   */
  private record Identity(String address, long incarnation, boolean go) {
    static Identity of(Node member, boolean go) {
      return new Identity(member.addressText(), member.incarnation(), go);
    }
  }

  private final @Nullable Boolean send;
  private final EventReader reader;
  private final ClusterEventCounts counts;
  private final int gossipBytes;

  /** Used only to detect duplicates. Its gossip limit is 0, so it never queues anything. */
  private final ClusterBroadcast known;

  private final Set<String> publishers = ConcurrentHashMap.newKeySet();
  private final Map<String, Identity> identities = new ConcurrentHashMap<>();
  private final AtomicBoolean namedStranger = new AtomicBoolean();
  private final AtomicBoolean namedApplication = new AtomicBoolean();

  /**
   * Creates an instance.
   *
   * @param send whether members without channels get events, or null to decide for each member by
   *     whether it seems to be a Spring application
   */
  public OldMembers(
      ClusterBroadcastOptions options,
      @Nullable Boolean send,
      EventReader reader,
      ClusterEventCounts counts) {
    this.send = send;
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
   * @param relay is called with each new envelope that is small enough for gossip, because its
   *     sender relies on others to spread it
   */
  public void receive(byte[] message, Consumer<byte[]> relay) {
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
   * Returns whether a member without channels should get events. A known Go program never does. For
   * others, the property {@code send-to-old-members} decides. If it is unset, a member gets events
   * if it has published some or its metadata looks like a Spring application's.
   */
  public boolean isApplication(Node member, Memberlist node) {
    if (Identity.of(member, true).equals(identities.get(member.name()))) {
      return false;
    }
    if (send != null) {
      return send;
    }
    boolean alike =
        publishers.contains(member.name()) || ApplicationInstances.looksLikeOne(member, node);
    if (!alike && !namedStranger.getAndSet(true)) {
      log.info(
          "Members without channels and without the tag {}, such as {}, get no cluster events."
              + " If one is a Spring application that listens for them, set {}=true",
          ServiceTags.APP,
          UntrustedText.escape(member.name()),
          EventSettings.SEND_TO_OLD_MEMBERS);
    }
    return alike;
  }

  /**
   * Returns whether a member is a Go program. Unless the result is cached, this queries the member
   * and blocks until it answers.
   */
  public boolean isGoProgram(Node member, Memberlist node, Fingerprint fingerprint)
      throws IOException {
    var known = identities.get(member.name());
    if (known == null || !known.equals(Identity.of(member, known.go))) {
      known = Identity.of(member, fingerprint.isGoProgram(member));
      identities.keySet().removeIf(name -> node.node(name).isEmpty());
      identities.put(member.name(), known);
    }
    if (!known.go && send == null && !namedApplication.getAndSet(true)) {
      log.info(
          "Members without channels that look like an application, such as {}, get cluster events"
              + " in the format of earlier releases. If they are other programs, set {}=false",
          UntrustedText.escape(member.name()),
          EventSettings.SEND_TO_OLD_MEMBERS);
    }
    return known.go;
  }

  /** Encodes a local event, padded so that it is too large for the receiver to gossip. */
  public byte[] encode(Envelope envelope) {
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
