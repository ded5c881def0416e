package io.memberlist.internal;

/** A channel's watcher that has callers waiting for it, and so must also learn of a fatal error. */
public interface FailureWatcher {

  /**
   * Says that a fatal error has stopped the node, which has dropped its timers and tasks. It has no
   * workers left, so this is called on the thread that then notifies the event delegate.
   */
  void failed();
}
