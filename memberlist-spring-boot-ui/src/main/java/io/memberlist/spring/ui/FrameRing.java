package io.memberlist.spring.ui;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The last events that have an id, so that a client can go on where it was cut off. */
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
   * What a client of {@code view} that has seen {@code seq} missed; empty if that is too long ago.
   *
   * @param current the newest number given out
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
