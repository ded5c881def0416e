package io.memberlist.broadcast;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Remembers recent messages by a 128-bit hash, to detect duplicates. Thread-safe.
 *
 * <p>Seeing a message again renews its entry, so that one that is still being gossiped is never
 * mistaken for new.
 */
final class KnownMessages {

  private record Hash(long high, long low) {}

  private final int capacity;
  private final long windowNanos;
  private final Map<Hash, Long> lastSeen = new LinkedHashMap<>();

  /**
   * Creates an empty set.
   *
   * @param capacity the number of messages above which the least recently seen is evicted
   * @param windowNanos how long a message is remembered after it was last seen
   */
  KnownMessages(int capacity, long windowNanos) {
    this.capacity = capacity;
    this.windowNanos = windowNanos;
  }

  /** Remembers a message, and returns whether it is new. */
  boolean add(byte[] message, long now) {
    var hash = hash(message); // hashing is the expensive part, so it stays outside the lock
    synchronized (this) {
      evictExpired(now);
      boolean isNew = lastSeen.remove(hash) == null;
      lastSeen.put(hash, now);
      if (lastSeen.size() > capacity) {
        removeEldest();
      }
      return isNew;
    }
  }

  synchronized int size() {
    return lastSeen.size();
  }

  private void evictExpired(long now) {
    while (!lastSeen.isEmpty() && now - lastSeen.values().iterator().next() > windowNanos) {
      removeEldest();
    }
  }

  private void removeEldest() {
    var eldest = lastSeen.keySet().iterator();
    eldest.next();
    eldest.remove();
  }

  private static Hash hash(byte[] message) {
    try {
      var digest = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(message));
      return new Hash(digest.getLong(), digest.getLong());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
