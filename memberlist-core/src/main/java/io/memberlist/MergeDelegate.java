package io.memberlist;

import java.util.List;

/**
 * Decides whether a join may go ahead. A joiner that this node vetoes is told so, and gets neither
 * the members nor the user state. If the joiner vetoes, the other side has already merged its state
 * and announces itself by gossip. To keep other nodes out for certain, use a label or a key.
 */
@FunctionalInterface
public interface MergeDelegate {

  /**
   * Called with all nodes known to the other side: first on the node that is joined, then on the
   * joiner. Runs on stream threads, possibly concurrently. The joiner waits for the call for at
   * most its {@code tcpTimeout}.
   *
   * @throws VetoException to refuse the merge
   */
  void notifyMerge(List<Node> peers);
}
