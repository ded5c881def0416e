package io.memberlist.spring.internal.ui;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Keeps the most recent frames that have an id, so that a client can resume after reconnecting. */
final class FrameRing {

  private static final int MAX_EVENTS = 256;
  private static final int MAX_BYTES = 1 << 20;

  private record Entry(long seq, String view, Frame frame, int bytes) {}

  private final Deque<Entry> entries = new ArrayDeque<>();
  private int bytes;

  void add(long seq, String view, Frame frame) {
    var entry = new Entry(seq, view, frame, frame.bytes());
    entries.addLast(entry);
    bytes += entry.bytes();
    while (entries.size() > MAX_EVENTS || bytes > MAX_BYTES) {
      bytes -= entries.removeFirst().bytes();
    }
  }

  /**
   * Returns the view's frames after {@code seq}, or empty if some have been evicted.
   *
   * @param current the latest sequence number
   */
  Optional<List<Frame>> since(long seq, long current, String view) {
    if (seq > current
        || (seq < current && (entries.isEmpty() || entries.getFirst().seq() > seq + 1))) {
      return Optional.empty();
    }
    var missed = new ArrayList<Frame>();
    for (var entry : entries) {
      if (entry.seq() > seq && entry.view().equals(view)) {
        missed.add(entry.frame());
      }
    }
    return Optional.of(missed);
  }
}
