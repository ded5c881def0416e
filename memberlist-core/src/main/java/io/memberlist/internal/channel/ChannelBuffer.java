package io.memberlist.internal.channel;

import io.memberlist.internal.channel.Recipients.Matching;
import io.memberlist.internal.channel.Recipients.Named;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sending side of one channel. It gathers messages into batches (chunks), and appends those to
 * each receiver's send queue (link).
 */
final class ChannelBuffer {

  /**
   * The size up to which messages are combined into one batch (chunk). Batches are removed only as
   * a whole. Keeping them small frees memory steadily even if a receiver is slow, and limits how
   * many messages are lost when one is dropped.
   */
  private static final int MAX_CHUNK_BYTES = 64 * 1024;

  /** How long messages that could not leave anyway are gathered. Their send time is that late. */
  private static final long GATHER_NANOS = 1_000_000;

  final String channel;
  private final Destinations destinations;
  private final Backlog backlog;
  private final int chunkBytes;
  private final Consumer<Link> onChange;
  private final Set<Link> links = new LinkedHashSet<>();
  private ByteBuffer gathered = ByteBuffer.allocate(0);
  private int messages;
  private @Nullable Recipients recipients;

  /** The links that have got the latest chunk, if that was sealed since the last round's end. */
  private List<Link> justServed = List.of();

  /** The recipients whose messages wait for the round that {@link #planRound} has asked for. */
  private @Nullable Recipients planned;

  /**
   * The send time of the newest message that can no longer be replayed to a newly discovered
   * member. Such a member, if it was already running at that time, is told that it may have missed
   * messages.
   */
  private long forgottenAt = Link.NEVER;

  /**
   * The sequence number of the newest batch of broadcasts that is no longer kept for replay to
   * newly discovered members.
   */
  private long forgottenNumber;

  ChannelBuffer(
      String channel,
      Destinations destinations,
      Backlog backlog,
      int backlogBytes,
      Consumer<Link> onChange) {
    this.channel = channel;
    this.destinations = destinations;
    this.backlog = backlog;
    this.onChange = onChange;
    chunkBytes = Math.min(MAX_CHUNK_BYTES, backlogBytes / 16);
  }

  Collection<Link> links() {
    return links;
  }

  /** Returns whether the message can be added to the batch (chunk) that is being built. */
  boolean fits(Recipients to, byte[] message) {
    return messages == 0
        || (to.equals(recipients)
            && gathered.position() + Messages.PREFIX_BYTES + message.length <= chunkBytes);
  }

  /** Appends a message to the batch that is being built. Check {@link #fits} first. */
  void gather(Recipients to, byte[] message) {
    int size = gathered.position() + Messages.PREFIX_BYTES + message.length;
    if (size > gathered.capacity()) {
      int capacity = Math.max(size, Math.min(chunkBytes, 2 * size));
      gathered = ByteBuffer.allocate(capacity).put(gathered.flip());
    }
    gathered.putInt(message.length).put(message);
    recipients = to;
    messages++;
  }

  /**
   * Returns when this channel needs the next round. While a flood's links all wait for their next
   * TCP batch, a round for each message would send nothing, and cost more than the message.
   */
  long planRound(long now) {
    boolean flooded =
        !justServed.isEmpty()
            && justServed.stream().allMatch(link -> now < link.sendWindow.packetsHeldUntil());
    justServed = List.of();
    planned = flooded ? recipients : null;
    return flooded ? now + GATHER_NANOS : Long.MAX_VALUE;
  }

  /** Returns whether the gathered messages can wait for the planned round. */
  boolean awaitsRound() {
    return planned != null && planned.equals(recipients);
  }

  /**
   * Turns the gathered messages into one batch (chunk), appends it to each recipient's send queue,
   * and returns the number of messages.
   */
  int seal(long now) {
    int count = messages;
    if (count == 0) {
      return 0;
    }
    boolean oversize = gathered.capacity() > chunkBytes;
    var bytes = oversize ? gathered.array() : Arrays.copyOf(gathered.array(), gathered.position());
    var filter = recipients instanceof Matching matching ? matching.filter : null;
    var receivers = receivers(now);
    var named = filter == null ? List.copyOf(receivers) : null;
    var chunk = new Chunk(this, backlog.nextNumber(), now, bytes, count, filter, named);
    gathered = oversize ? ByteBuffer.allocate(0) : gathered.clear();
    messages = 0;
    justServed = receivers;
    planned = null;
    for (var link : receivers) {
      link.append(chunk);
      onChange.accept(link);
    }
    if (filter != null) {
      backlog.addToHistory(chunk);
    }
    backlog.trim(now);
    return count;
  }

  private List<Link> receivers(long now) {
    return switch (recipients) {
      case null -> List.of();
      case Named named -> linksTo(named, now);
      case Matching matching -> linksTo(matching);
    };
  }

  private List<Link> linksTo(Named named, long now) {
    var found = new ArrayList<Link>();
    named.names().forEach(name -> found.add(linkTo(destinations.named(name, now))));
    return found;
  }

  private List<Link> linksTo(Matching matching) {
    if (matching.channelBuffer == this && matching.version == destinations.version()) {
      return matching.links;
    }
    var candidates = new ArrayList<>(destinations.others());
    if (matching.includesLocal) {
      candidates.add(destinations.local);
    }
    var found = new ArrayList<Link>();
    for (var peer : candidates) {
      if (peer.node != null && matching.filter.test(peer.node)) {
        found.add(linkTo(peer));
      }
    }
    matching.links = found;
    matching.channelBuffer = this;
    matching.version = destinations.version();
    return found;
  }

  Link linkTo(Peer peer) {
    var link = peer.links.get(this);
    if (link == null) {
      link = new Link(peer, channel, backlog);
      peer.links.put(this, link);
      links.add(link);
    }
    return link;
  }

  /**
   * Queues this channel's recent broadcasts for a newly discovered member, which may have joined
   * before they were sent. {@link Link#bind} later drops any that predate the member's start.
   */
  void welcome(Peer peer) {
    var missed = new ArrayList<Chunk>();
    for (var chunk : backlog.history()) {
      if (chunk.channelBuffer == this
          && chunk.filter != null
          && chunk.filter.test(peer.knownNode())) {
        missed.add(chunk);
      }
    }
    if (!missed.isEmpty() || forgottenAt != Link.NEVER) {
      var link = linkTo(peer);
      // Batch number forgottenNumber has been discarded, so sending older batches would leave a
      // hole after them. Drop those too: the protocol can signal missing messages only at the start
      // of the peer's send queue (link), not in the middle.
      for (var old = link.oldest();
          old != null && old.number < forgottenNumber;
          old = link.oldest()) {
        link.dropOldest();
      }
      link.catchUp(missed);
      link.lostAt = Math.max(link.lostAt, forgottenAt);
    }
  }

  /**
   * Records that a batch of broadcasts is no longer kept for replay, so that members which are
   * discovered later can be told that they may have missed messages.
   */
  void forgot(Chunk chunk) {
    forgottenNumber = chunk.number;
    forgot(chunk.sentAt);
  }

  private void forgot(long sentAt) {
    forgottenAt = Math.max(forgottenAt, sentAt);
  }

  /**
   * Removes a departed peer's send queue (link), and records the send time of its newest dropped
   * message, so that the peer can be told of the loss if it returns. The time is capped because
   * broadcasts younger than {@code MAX_AGE_NANOS} may still be replayed to the peer; if one is
   * discarded first, {@link #forgot(Chunk)} records that loss.
   */
  void remove(Link link, long now) {
    while (link.oldest() != null) {
      link.dropOldest();
    }
    forgot(Math.min(link.lostAt, now - Backlog.MAX_AGE_NANOS));
    links.remove(link);
  }

  /** Returns how many bytes of this channel's messages the slowest member has yet to confirm. */
  long slowestBacklog() {
    long slowest = 0;
    for (var link : links) {
      slowest = Math.max(slowest, link.peer.listed ? link.end - link.needed() : 0);
    }
    return slowest + gathered.position();
  }
}
