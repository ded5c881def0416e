package io.memberlist.spring.ui;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The last messages seen, overwriting. Written by threads of the library without waiting, read by
 * the hub's thread.
 */
final class MessageBuffer {

  private static final int SLOTS = 1024;

  /**
   * What was taken.
   *
   * @param kept messages that were not overwritten
   * @param lost how many were
   */
  record Drained(List<ObservedMessage> kept, long lost) {}

  private final AtomicReferenceArray<ObservedMessage> slots = new AtomicReferenceArray<>(SLOTS);
  private final AtomicLong written = new AtomicLong();
  private long read;

  void add(ObservedMessage message) {
    slots.set((int) (written.getAndIncrement() % SLOTS), message);
  }

  /** What came since the last call; one that is being written at this moment may be left out. */
  Drained drain() {
    long end = written.get();
    long begin = Math.max(read, end - SLOTS);
    long lost = begin - read;
    read = end;
    var kept = new ArrayList<ObservedMessage>();
    for (long i = begin; i < end; i++) {
      var message = slots.getAndSet((int) (i % SLOTS), null);
      if (message != null) {
        kept.add(message);
      }
    }
    return new Drained(kept, lost);
  }
}
