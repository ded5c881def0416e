package io.memberlist.simulator.time;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A priority queue of events, ordered by time and then by insertion.
 *
 * <p>The queue is a 4-ary heap of primitives, which are cheaper to move than references. An event
 * stays in its slot until it is polled. Its key packs the insertion number above the slot index.
 */
final class EventHeap {

  private static final int INITIAL_CAPACITY = 1024;
  private static final int SLOT_BITS = 24;
  private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;

  private @Nullable SimEvent[] slots = new SimEvent[INITIAL_CAPACITY];
  private int[] freeSlots = new int[INITIAL_CAPACITY];
  private int freeCount;

  /** The heap consists of the parallel arrays {@code times} and {@code keys}. */
  private long[] times = new long[INITIAL_CAPACITY];

  private long[] keys = new long[INITIAL_CAPACITY];
  private int size;
  private long nextSequence;

  void add(SimEvent event, long at) {
    event.at = at;
    int slot = freeCount > 0 ? freeSlots[--freeCount] : size;
    if (slot == slots.length) {
      grow();
    }
    slots[slot] = event;
    siftUp(at, nextSequence++ << SLOT_BITS | slot, size++);
  }

  private void grow() {
    if (size > SLOT_MASK / 2) {
      throw new IllegalStateException(size + " events are waiting, more than can be numbered");
    }
    slots = Arrays.copyOf(slots, 2 * size);
    freeSlots = Arrays.copyOf(freeSlots, 2 * size);
    times = Arrays.copyOf(times, 2 * size);
    keys = Arrays.copyOf(keys, 2 * size);
  }

  boolean isEmpty() {
    return size == 0;
  }

  int size() {
    return size;
  }

  /** Returns the time of the next event, or {@code Long.MAX_VALUE} if there is none. */
  long nextAt() {
    return size == 0 ? Long.MAX_VALUE : times[0];
  }

  SimEvent poll() {
    int slot = (int) keys[0] & SLOT_MASK;
    var first = slots[slot];
    if (first == null) {
      throw new IllegalStateException("no event in " + slot);
    }
    slots[slot] = null;
    freeSlots[freeCount++] = slot;
    int last = --size;
    if (last > 0) {
      siftDown(times[last], keys[last]);
    }
    return first;
  }

  private void siftUp(long at, long key, int from) {
    int index = from;
    while (index > 0) {
      int parent = (index - 1) >>> 2;
      if (!before(at, key, parent)) {
        break;
      }
      times[index] = times[parent];
      keys[index] = keys[parent];
      index = parent;
    }
    times[index] = at;
    keys[index] = key;
  }

  private void siftDown(long at, long key) {
    int index = 0;
    for (int child = 1; child < size; child = 4 * index + 1) {
      int least = child;
      int end = Math.min(child + 4, size);
      for (int other = child + 1; other < end; other++) {
        if (before(times[other], keys[other], least)) {
          least = other;
        }
      }
      if (before(at, key, least)) {
        break;
      }
      times[index] = times[least];
      keys[index] = keys[least];
      index = least;
    }
    times[index] = at;
    keys[index] = key;
  }

  private boolean before(long at, long key, int index) {
    return at != times[index] ? at < times[index] : key < keys[index];
  }
}
