package io.memberlist;

/**
 * Decides which nodes are accepted as members. A join fails if none of the joiner's members is
 * accepted.
 */
@FunctionalInterface
public interface AliveDelegate {

  /**
   * Called before any node announcement takes effect, including those of known nodes and the local
   * node, and possibly more than once for an announcement. Runs on the protocol thread, so it must
   * be quick. It may query and send, but must not call methods that wait for that thread: join,
   * leave, updateNode, ping, sync, forget and shutdown.
   *
   * @throws VetoException to ignore the announcement
   */
  void notifyAlive(Node peer);
}
