package io.memberlist.internal.channel;

import io.memberlist.channel.Channel;
import java.nio.ByteBuffer;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Turns the byte ranges (parts) that arrive from a sender, even if reordered or duplicated, into
 * messages.
 */
final class Reassembly {

  /** How many bytes a sender's packets may run ahead of the first byte that the receiver lacks. */
  static final int WINDOW_BYTES = 256 * 1024;

  /** The approximate memory overhead of buffering one out-of-order part, besides its payload. */
  private static final int PART_BYTES = 128;

  /** Receives the reassembled messages in order. */
  interface Sink {
    void messages(Messages messages);

    /** Is called in place of {@link #messages} for a message that is skipped as too large. */
    void tooLarge(long length);
  }

  /** The memory that a node may use in total for incomplete messages and out-of-order data. */
  static final class Budget {
    private final long limit;
    private long used;

    Budget(long limit) {
      this.limit = limit;
    }

    private boolean take(long bytes) {
      boolean fits = used + bytes <= limit;
      used += fits ? bytes : 0;
      return fits;
    }
  }

  private final Budget budget;
  private final TreeMap<Long, ByteBuffer> early = new TreeMap<>();
  private final ByteBuffer prefix = ByteBuffer.allocate(Messages.PREFIX_BYTES);
  private @Nullable ByteBuffer incomplete;
  private long bytesToSkip;
  private long next;

  Reassembly(Budget budget, long next) {
    this.budget = budget;
    this.next = next;
  }

  /** Returns the offset of the first missing byte. */
  long next() {
    return next;
  }

  /**
   * Processes or buffers a range of the sender's bytes. Returns false if there is no room for it.
   */
  boolean accept(long offset, ByteBuffer part, Sink sink) {
    if (!prefix.hasRemaining() && !beginMessage(part, sink)) {
      // There is still no memory for the next message. Refuse even an empty part, so that the
      // sender keeps waiting instead of sending bytes that would be discarded.
      return false;
    }
    if (offset > next) {
      return keep(offset, part);
    }
    boolean room = consume(offset, part, sink);
    while (room && !early.isEmpty() && early.firstKey() <= next) {
      var first = early.pollFirstEntry();
      budget.used -= cost(first.getValue());
      room = consume(first.getKey(), first.getValue(), sink);
    }
    if (!room) {
      // The out-of-order parts may hold the very memory that the next message needs.
      dropEarlyParts();
    }
    return room;
  }

  private boolean keep(long offset, ByteBuffer part) {
    if (!part.hasRemaining() || early.containsKey(offset)) {
      return true;
    }
    if (offset - next > WINDOW_BYTES || !budget.take(cost(part))) {
      return false;
    }
    early.put(offset, part);
    return true;
  }

  private static long cost(ByteBuffer part) {
    return (long) PART_BYTES + part.capacity();
  }

  private boolean consume(long offset, ByteBuffer part, Sink sink) {
    part.position(part.position() + (int) Math.min(part.remaining(), next - offset));
    int start = part.position();
    try {
      boolean room = true;
      while (room && part.hasRemaining()) {
        room = consumeSome(part, sink);
      }
      return room;
    } finally {
      // Advance even after an OutOfMemoryError, so that no message is delivered twice.
      next += part.position() - start;
    }
  }

  private boolean consumeSome(ByteBuffer part, Sink sink) {
    if (bytesToSkip > 0) {
      int skipped = (int) Math.min(bytesToSkip, part.remaining());
      part.position(part.position() + skipped);
      bytesToSkip -= skipped;
    } else if (incomplete != null) {
      if (incomplete.remaining() <= part.remaining()) {
        complete(incomplete, part, sink);
      } else {
        incomplete.put(part);
      }
    } else if (prefix.position() > 0 || !passWholeMessages(part, sink)) {
      while (prefix.hasRemaining() && part.hasRemaining()) {
        prefix.put(part.get());
      }
      return prefix.hasRemaining() || beginMessage(part, sink);
    }
    return true;
  }

  /** Passes on the complete messages at the start of {@code part}, without copying them. */
  private static boolean passWholeMessages(ByteBuffer part, Sink sink) {
    int start = part.position();
    int end = start;
    while (part.limit() - end >= Messages.PREFIX_BYTES) {
      int length = part.getInt(end);
      if (length < 0 || length > part.limit() - end - Messages.PREFIX_BYTES) {
        break;
      }
      end += Messages.PREFIX_BYTES + length;
    }
    if (end > start) {
      sink.messages(new Messages(part.array(), part.arrayOffset() + start, end - start));
      part.position(end);
    }
    return end > start;
  }

  private boolean beginMessage(ByteBuffer part, Sink sink) {
    long length = Integer.toUnsignedLong(prefix.getInt(0));
    long size = Messages.PREFIX_BYTES + length;
    if (length > Channel.MAX_MESSAGE_BYTES || size > budget.limit) {
      sink.tooLarge(length);
      bytesToSkip = length;
      prefix.clear();
      return true;
    }
    if (length > 0 && budget.used + size > budget.limit) {
      return false;
    }
    var message = ByteBuffer.allocate((int) size).put(prefix.array());
    budget.used += size;
    incomplete = message;
    prefix.clear();
    if (length == 0) {
      complete(message, part, sink);
    }
    return true;
  }

  private void complete(ByteBuffer message, ByteBuffer part, Sink sink) {
    int missing = message.remaining();
    part.get(part.position(), message.array(), message.position(), missing);
    sink.messages(new Messages(message.array(), 0, message.capacity()));
    part.position(part.position() + missing);
    budget.used -= message.capacity();
    incomplete = null;
  }

  /** Frees all buffers. A partly received message is lost, so the caller must report the loss. */
  void release() {
    dropEarlyParts();
    if (incomplete != null) {
      bytesToSkip = incomplete.remaining();
      budget.used -= incomplete.capacity();
      incomplete = null;
    }
  }

  /** Discards buffered data and skips ahead to a byte offset where a message begins. */
  void skipTo(long offset) {
    release();
    prefix.clear();
    bytesToSkip = 0;
    next = offset;
  }

  private void dropEarlyParts() {
    early.values().forEach(part -> budget.used -= cost(part));
    early.clear();
  }
}
