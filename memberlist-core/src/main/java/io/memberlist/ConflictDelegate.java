package io.memberlist;

/** Callback notified when two nodes claim the same name. */
@FunctionalInterface
public interface ConflictDelegate {

  /**
   * Called on the callbacks thread, every time such a claim is seen.
   *
   * @param existing the node that keeps the name
   * @param other the rejected node; only name, address, port and metadata are known
   */
  void notifyConflict(Node existing, Node other);
}
