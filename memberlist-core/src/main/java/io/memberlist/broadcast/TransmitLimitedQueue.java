package io.memberlist.broadcast;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Broadcasts in the order of how often they were sent. Each is sent a limited number of times, so
 * that gossip ends. Thread-safe.
 *
 * <p>Fresh messages go first, among equally fresh ones the longest, among those the newest.
 */
public final class TransmitLimitedQueue {

  /** A broadcast at its place in the order of sending; not to be changed while it is there. */
  private static final class Item implements Comparable<Item> {
    private final Broadcast broadcast;
    private final int length;
    private final long id;
    private int transmits;

    private Item(Broadcast broadcast, int length, long id) {
      this.broadcast = broadcast;
      this.length = length;
      this.id = id;
    }

    /** Greater is who is sent sooner. */
    @Override
    public int compareTo(Item other) {
      if (transmits != other.transmits) {
        return Integer.compare(other.transmits, transmits);
      }
      return length != other.length
          ? Integer.compare(length, other.length)
          : Long.compare(id, other.id);
    }

    /** Sooner than all that were sent equally often and have at most that length. */
    private Item searchKey(int maxLength) {
      var item = new Item(broadcast, maxLength, Long.MAX_VALUE);
      item.transmits = transmits;
      return item;
    }
  }

  private final ReentrantLock lock = new ReentrantLock();

  /** Sorted. The next to be sent is the last, since that end of a list is cheap to change. */
  private final List<Item> items = new ArrayList<>();

  private final Map<String, Item> named = new HashMap<>();
  private final int retransmitMult;
  private final IntSupplier numNodes;
  private final IntSupplier maxDepth;

  /** Read without the lock, since a node asks with every message and its queue is mostly empty. */
  private volatile int queued;

  private long lastId;
  private long queuedBytes;
  private long dropped;
  private @Nullable Runnable listener;

  /**
   * A queue of any depth.
   *
   * @param retransmitMult how often each is sent, for every decimal digit of the cluster's size
   * @param numNodes size of the cluster, asked at each use
   */
  public TransmitLimitedQueue(int retransmitMult, IntSupplier numNodes) {
    this(retransmitMult, numNodes, () -> Integer.MAX_VALUE);
  }

  /**
   * A queue that never holds more than {@code maxDepth}: the last in order is dropped first.
   *
   * @param retransmitMult how often each is sent, for every decimal digit of the cluster's size
   * @param numNodes size of the cluster, asked at each use
   * @param maxDepth most broadcasts, asked at each submission
   */
  public TransmitLimitedQueue(int retransmitMult, IntSupplier numNodes, IntSupplier maxDepth) {
    this.retransmitMult = retransmitMult;
    this.numNodes = numNodes;
    this.maxDepth = maxDepth;
  }

  /** Adds a broadcast; what it replaces is finished. */
  public void queueBroadcast(Broadcast broadcast) {
    Runnable listenerToRun;
    lock.lock();
    try {
      var name = nameOf(broadcast);
      if (name != null) {
        finish(named.get(name));
      } else if (isPlain(broadcast)) {
        finishInvalidatedBy(broadcast);
      }
      var item = new Item(broadcast, broadcast.message().length, ++lastId);
      if (name != null) {
        named.put(name, item);
      }
      insert(item);
      queuedBytes += item.length;
      dropExcess(maxDepth.getAsInt());
      listenerToRun = listener;
    } finally {
      publishSizeAndUnlock();
    }
    if (listenerToRun != null) {
      listenerToRun.run();
    }
  }

  private static @Nullable String nameOf(Broadcast broadcast) {
    if (broadcast instanceof NamedBroadcast namedBroadcast && !namedBroadcast.name().isEmpty()) {
      return namedBroadcast.name();
    }
    return null;
  }

  private static boolean isPlain(Broadcast broadcast) {
    return nameOf(broadcast) == null && !(broadcast instanceof UniqueBroadcast);
  }

  private void finishInvalidatedBy(Broadcast broadcast) {
    for (int i = items.size() - 1; i >= 0; i--) {
      var other = items.get(i).broadcast;
      if (isPlain(other) && broadcast.invalidates(other)) {
        finish(items.get(i));
      }
    }
  }

  /**
   * Messages to send now, each counted as transmitted once.
   *
   * @param overhead bytes that each message costs besides its own
   * @param limit the sum of (length + {@code overhead}) does not exceed it
   */
  public List<byte[]> getBroadcasts(int overhead, int limit) {
    if (numQueued() == 0) {
      return List.of();
    }
    lock.lock();
    try {
      return collect(overhead, limit);
    } finally {
      publishSizeAndUnlock();
    }
  }

  private List<byte[]> collect(int overhead, int limit) {
    int transmitLimit = transmitLimit();
    var messages = new ArrayList<byte[]>();
    var finished = new ArrayList<Item>();
    for (var item : take(overhead, limit)) {
      messages.add(item.broadcast.message());
      if (++item.transmits >= transmitLimit) {
        unregister(item);
        finished.add(item);
      } else {
        insert(item);
      }
    }
    finished.forEach(item -> item.broadcast.finished()); // may well queue something
    return messages;
  }

  /** Takes out what fits, in order, each the next that fits what is left. */
  private List<Item> take(int overhead, int limit) {
    var taken = new ArrayList<Item>();
    int remaining = limit - overhead;
    for (int next = items.size() - 1; remaining > 0 && next >= 0; next--) {
      var item = items.get(next);
      if (item.length > remaining) {
        next = position(item.searchKey(remaining));
      } else {
        taken.add(items.remove(next));
        remaining -= overhead + item.length;
      }
    }
    return taken;
  }

  private void insert(Item item) {
    items.add(position(item), item);
  }

  /** Where an item is or belongs. */
  private int position(Item item) {
    int found = Collections.binarySearch(items, item);
    return found < 0 ? -found - 1 : found;
  }

  /** How often each broadcast is sent, at the present size of the cluster. */
  public int transmitLimit() {
    int digits = 0;
    for (int nodes = numNodes.getAsInt(); nodes > 0; nodes /= 10) {
      digits++;
    }
    return retransmitMult * digits;
  }

  /** Number of broadcasts waiting. */
  public int numQueued() {
    if (!lock.isLocked()) {
      return queued;
    }
    // a caller that was just woken by finished() must not see the size from before
    lock.lock();
    try {
      return items.size();
    } finally {
      lock.unlock();
    }
  }

  /** How often the broadcast that was sent most was sent so far; 0 if none waits. */
  public int mostSent() {
    lock.lock();
    try {
      return items.isEmpty() ? 0 : items.get(0).transmits;
    } finally {
      lock.unlock();
    }
  }

  /** Sum of the lengths of all waiting messages. */
  public long queuedBytes() {
    lock.lock();
    try {
      return queuedBytes;
    } finally {
      lock.unlock();
    }
  }

  /** Number of broadcasts pushed out because the queue was at its maximum depth. */
  public long dropped() {
    lock.lock();
    try {
      return dropped;
    } finally {
      lock.unlock();
    }
  }

  /** Finishes and removes the named broadcast; nothing happens if there is none. */
  public void remove(String name) {
    lock.lock();
    try {
      finish(named.get(name));
    } finally {
      publishSizeAndUnlock();
    }
  }

  /** Finishes and removes all. */
  public void reset() {
    lock.lock();
    try {
      while (!items.isEmpty()) {
        finish(items.get(items.size() - 1));
      }
    } finally {
      publishSizeAndUnlock();
    }
  }

  /** Keeps at most {@code maxRetain}, finishing the last in order. */
  public void prune(int maxRetain) {
    lock.lock();
    try {
      while (items.size() > Math.max(0, maxRetain)) {
        finish(items.get(0));
      }
    } finally {
      publishSizeAndUnlock();
    }
  }

  /**
   * Runs after each submission, on the submitting thread and outside the lock, so that a sender can
   * wake up; replaces an earlier one.
   */
  public void onQueued(Runnable newListener) {
    lock.lock();
    try {
      listener = newListener;
    } finally {
      lock.unlock();
    }
  }

  private void publishSizeAndUnlock() {
    queued = items.size();
    lock.unlock();
  }

  private void dropExcess(int depth) {
    while (items.size() > Math.max(0, depth)) {
      finish(items.get(0));
      dropped++;
    }
  }

  private void finish(@Nullable Item item) {
    if (item != null) {
      items.remove(position(item));
      unregister(item);
      item.broadcast.finished();
    }
  }

  private void unregister(Item item) {
    queuedBytes -= item.length;
    var name = nameOf(item.broadcast);
    if (name != null) {
      named.remove(name, item);
    }
  }
}
