package io.memberlist.internal.channel;

import io.memberlist.Node;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive messages of one channel for the same receivers. Their send queues share the one
 * chunk, so that a receiver costs a reference per chunk instead of a copy per message.
 */
final class Chunk {

  /** The approximate memory that keeping this batch of messages costs, on top of their bytes. */
  private static final int OVERHEAD_BYTES = 160;

  /**
   * The memory that this batch of messages uses for each receiver that was addressed by name. It
   * stays in use even after that receiver has acknowledged the batch.
   */
  private static final int NAME_BYTES = 4;

  final ChannelBuffer channelBuffer;
  final long number;
  final long sentAt;
  final byte[] bytes;
  final int messages;

  /** Selects the receivers of a broadcast. It is null if the receivers were addressed by name. */
  final @Nullable Predicate<Node> filter;

  /** The send queues of the receivers addressed by name, or null if a filter selects them. */
  private final @Nullable List<Link> named;

  /** The number of receivers' send queues (links) that hold this batch of messages. */
  int links;

  boolean inHistory;

  Chunk(
      ChannelBuffer channelBuffer,
      long number,
      long sentAt,
      byte[] bytes,
      int messages,
      @Nullable Predicate<Node> filter,
      @Nullable List<Link> named) {
    this.channelBuffer = channelBuffer;
    this.number = number;
    this.sentAt = sentAt;
    this.bytes = bytes;
    this.messages = messages;
    this.filter = filter;
    this.named = named;
  }

  /** Returns the receivers' send queues (links) that may still hold this batch of messages. */
  Collection<Link> possibleHolders() {
    return named != null ? named : channelBuffer.links();
  }

  long cost() {
    return (long) OVERHEAD_BYTES + bytes.length + (named == null ? 0 : NAME_BYTES * named.size());
  }

  Messages asMessages() {
    return new Messages(bytes, 0, bytes.length);
  }
}
