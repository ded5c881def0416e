package io.memberlist.spring.internal.node.delegates;

import io.memberlist.AliveDelegate;
import io.memberlist.Node;
import java.util.List;
import java.util.function.Supplier;

/** Accepts a node only if no bean vetoes it. */
record CompositeAliveDelegate(Supplier<List<DelegateBean<AliveDelegate>>> beans)
    implements AliveDelegate {

  @Override
  public void notifyAlive(Node peer) {
    for (var bean : beans.get()) {
      bean.runOrVeto("notifyAlive", target -> target.notifyAlive(peer));
    }
  }
}
