package io.memberlist.internal.channel;

import io.memberlist.internal.channel.Frame.Activity;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The send queue for one peer and channel. It holds the messages that the peer has yet to
 * acknowledge, as consecutively numbered bytes. If messages are dropped from the queue, the peer
 * detects the loss from the jump in the byte offsets.
 */
final class Link {

  /**
   * The byte offset at which the message sequence to the peer starts if earlier messages were lost.
   * The receiver reports message loss (a gap) if the first offset is not 0.
   */
  private static final long OFFSET_AFTER_GAP = 1;

  /** A time before all others. */
  static final long NEVER = Long.MIN_VALUE;

  final Peer peer;
  final String channel;
  private final Backlog backlog;
  private final ArrayDeque<Chunk> chunks = new ArrayDeque<>(2);

  /**
   * The random id of this message sequence to the peer. When the peer restarts, a new id is drawn
   * and the byte offsets start over.
   */
  long id;

  /**
   * The peer's session id, which changes when it restarts, or 0 if not known. The byte offsets
   * below are valid only for that session.
   */
  long peerSession;

  long confirmed;
  long first;
  long end;

  /** The offset up to which bytes have been transmitted at least once. */
  long transmitted;

  /** The offset up to which the peer has skipped bytes because its channel is not open. */
  long refused;

  /** The send time of the newest message that was dropped without the peer having confirmed it. */
  long lostAt = NEVER;

  long lastMessageAt;

  /** The state of this message sequence (active, idle or closed) that the peer has acknowledged. */
  Activity announced = Activity.ACTIVE;

  SendWindow sendWindow = new SendWindow();

  /**
   * When a third member was last asked to tell the unreachable peer that this node has messages for
   * it (an introduction). The next such request waits for {@link #introductionPause}.
   */
  long introducedAt = NEVER;

  long introductionPause;

  /**
   * Whether a third member may have told the peer to expect messages from this node. This node must
   * then contact the peer even if no message is left, or the peer would time out and report a loss.
   */
  private boolean expected;

  /** Whether this link begins even without a message, because this node has left the cluster. */
  boolean greets;

  /** When the send loop must next check whether to send or resend anything to the peer. */
  long dueAt = Long.MAX_VALUE;

  /**
   * Whether the peer has yet to acknowledge something: messages, a notice that messages were
   * dropped, or a notice that this node is idle or has finished sending on the channel.
   */
  boolean unsettled;

  Link(Peer peer, String channel, Backlog backlog) {
    this.peer = peer;
    this.channel = channel;
    this.backlog = backlog;
  }

  void append(Chunk chunk) {
    chunks.add(chunk);
    backlog.retain(chunk);
    end += chunk.bytes.length;
    lastMessageAt = Math.max(lastMessageAt, chunk.sentAt);
    announced = Activity.ACTIVE;
  }

  /**
   * Merges earlier broadcasts that a newly discovered peer has missed into its queue, in the order
   * of sending. Nothing from this queue may have been transmitted yet.
   */
  void catchUp(List<Chunk> missed) {
    missed.forEach(this::append);
    var all = new ArrayList<>(chunks);
    all.sort(Comparator.comparingLong(chunk -> chunk.number));
    chunks.clear();
    chunks.addAll(all);
  }

  @Nullable Chunk oldest() {
    return chunks.peek();
  }

  /** Returns the offset of the first byte that is neither acknowledged by the peer nor dropped. */
  long needed() {
    return Math.max(confirmed, first);
  }

  boolean hasUnreportedGap() {
    return confirmed < first;
  }

  /** Removes the oldest batch of messages, which was delivered or is not meant for the peer. */
  Chunk removeOldest() {
    var chunk = chunks.remove();
    first += chunk.bytes.length;
    backlog.release(chunk);
    return chunk;
  }

  /** Removes the oldest batch of messages without the peer's ack, and records the loss. */
  void dropOldest() {
    lostAt = Math.max(lostAt, removeOldest().sentAt);
  }

  void confirm(long offset) {
    confirmed = Math.max(confirmed, Math.min(offset, end));
    while (!chunks.isEmpty() && first + chunks.element().bytes.length <= confirmed) {
      removeOldest();
    }
  }

  /**
   * Resets this send queue for a peer that has restarted or answered for the first time. Drops the
   * messages sent before the peer started. That time is not known exactly, so it also drops
   * messages that may have been delivered before the restart. The peer is told of a loss if a
   * dropped message may have been sent after its start.
   */
  void bind(long newId) {
    for (var chunk = oldest(); chunk != null; chunk = oldest()) {
      boolean maybeDelivered = first < transmitted && chunk.sentAt <= peer.predecessorEndedBefore;
      if (chunk.sentAt >= peer.startedAfter && !maybeDelivered) {
        break;
      }
      dropOldest();
    }
    boolean hasLostMessagesForPeer = lostAt >= peer.startedAfter;
    long firstOffset = hasLostMessagesForPeer ? OFFSET_AFTER_GAP : 0;
    end += firstOffset - first;
    first = firstOffset;
    confirmed = 0;
    transmitted = 0;
    refused = 0;
    id = newId;
    peerSession = peer.session;
    announced = Activity.ACTIVE;
    expected = introducedAt > sendWindow.answeredAt;
    sendWindow = new SendWindow();
  }

  /**
   * Returns whether the peer must be told when this node is idle or stops sending. That is so once
   * messages have been queued for the peer, if a third member may have told it to expect some, or
   * if the link {@link #greets} it.
   */
  boolean isInUse() {
    return end > 0 || expected || greets;
  }

  /**
   * Returns views of {@code length} queued message bytes from the offset on. They stay valid after
   * the caller releases the {@link Sender}'s lock.
   */
  List<ByteBuffer> slice(long offset, int length) {
    var parts = new ArrayList<ByteBuffer>(2);
    long skip = offset - first;
    int missing = length;
    for (var each = chunks.iterator(); missing > 0; ) {
      var bytes = each.next().bytes;
      if (skip < bytes.length) {
        int taken = Math.min(missing, bytes.length - (int) skip);
        parts.add(ByteBuffer.wrap(bytes, (int) skip, taken));
        missing -= taken;
      }
      skip = Math.max(0, skip - bytes.length);
    }
    transmitted = Math.max(transmitted, offset + length);
    return parts;
  }

  /** Returns the number of messages that the peer has not confirmed. */
  long unconfirmedMessages() {
    return chunks.stream().mapToLong(chunk -> chunk.messages).sum();
  }
}
