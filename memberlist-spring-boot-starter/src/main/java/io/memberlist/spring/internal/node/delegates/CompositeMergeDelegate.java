package io.memberlist.spring.internal.node.delegates;

import io.memberlist.MergeDelegate;
import io.memberlist.Node;
import java.util.List;
import java.util.function.Supplier;

/** Allows a join only if no bean vetoes it. */
record CompositeMergeDelegate(Supplier<List<DelegateBean<MergeDelegate>>> beans)
    implements MergeDelegate {

  @Override
  public void notifyMerge(List<Node> peers) {
    for (var bean : beans.get()) {
      bean.runOrVeto("notifyMerge", target -> target.notifyMerge(peers));
    }
  }
}
