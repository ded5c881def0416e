package io.memberlist.broadcast;

/** A message to be sent a limited number of times by a {@link TransmitLimitedQueue}. */
public interface Broadcast {

  /**
   * Returns whether this broadcast supersedes {@code other}. Called only if neither of them is a
   * {@link NamedBroadcast} or {@link UniqueBroadcast}.
   */
  boolean invalidates(Broadcast other);

  /** Returns the message, whose length must not change while it is queued. */
  byte[] message();

  /**
   * Called exactly once, when the broadcast has been sent often enough, replaced or dropped. It may
   * call the queue, for example to add a broadcast on another subject. If this broadcast was
   * replaced, its replacement is in the queue by then. It must not block, because it runs under the
   * queue's lock.
   */
  void finished();
}
