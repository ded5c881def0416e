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
   * Called exactly once, when the broadcast has been sent often enough or was replaced; must not
   * call the queue.
   */
  void finished();
}
