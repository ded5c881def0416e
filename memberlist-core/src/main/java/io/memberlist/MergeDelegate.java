package io.memberlist;

import java.util.List;

/** Decides whether a join may go ahead. */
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
