package io.memberlist;

import java.util.List;

/**
 * Decides whether a join may go ahead. A veto keeps two nodes apart only if both sides make it,
 * because a side that has merged then announces itself by gossip. To keep other nodes out, use a
 * label or a key.
 */
@FunctionalInterface
public interface MergeDelegate {

  /**
   * Called on both sides of a join with all nodes known to the other side. Runs on stream threads,
   * possibly concurrently.
   *
   * @throws VetoException to refuse the merge
   */
  void notifyMerge(List<Node> peers);
}
