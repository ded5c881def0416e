package io.memberlist.spring.internal.ui;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * A ring buffer of observed messages. The nodes' threads write without blocking and overwrite the
 * oldest entry; the hub's thread reads.
 */
final class MessageBuffer {

  private static final int SLOTS = 1024;

  /**
   * The messages since the last drain.
   *
   * @param kept the messages that were not overwritten
   * @param lost the number that were
   */
  record Drained(List<ObservedMessage> kept, long lost) {}

  private final AtomicReferenceArray<ObservedMessage> slots = new AtomicReferenceArray<>(SLOTS);
  private final AtomicLong written = new AtomicLong();
  private long read;

  void add(ObservedMessage message) {
    slots.set((int) (written.getAndIncrement() % SLOTS), message);
  }

  /** Removes the messages since the last call. One that is being written may be missed. */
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
