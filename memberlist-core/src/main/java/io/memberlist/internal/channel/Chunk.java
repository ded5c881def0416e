package io.memberlist.internal.channel;

import io.memberlist.Node;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive messages of one channel for the same receivers. All their links share the one chunk,
 * so that a receiver costs a reference per chunk instead of a copy per message.
 */
final class Chunk {

  /** The approximate memory of a chunk and its place in the backlog, without the messages. */
  private static final int OVERHEAD_BYTES = 160;

  /**
   * The memory that a chunk uses for each receiver that was addressed by name. It stays in use even
   * after that receiver has confirmed the chunk.
   */
  private static final int NAME_BYTES = 4;

  final ChannelBuffer channelBuffer;
  final long number;
  final long sentAt;
  final byte[] bytes;
  final int messages;

  /** Selects the receivers of a broadcast. It is null if the receivers were addressed by name. */
  final @Nullable Predicate<Node> filter;

  /** The links of the named receivers, or null if a filter selects them. */
  private final @Nullable List<Link> named;

  /** The number of links that hold this chunk. */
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

  /** Returns the links that may hold this chunk. */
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
