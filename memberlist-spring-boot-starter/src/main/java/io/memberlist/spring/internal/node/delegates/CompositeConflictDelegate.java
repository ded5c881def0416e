package io.memberlist.spring.internal.node.delegates;

import io.memberlist.ConflictDelegate;
import io.memberlist.Node;
import java.util.List;
import java.util.function.Supplier;

/** Passes each name conflict to all beans, in order. */
record CompositeConflictDelegate(Supplier<List<DelegateBean<ConflictDelegate>>> beans)
    implements ConflictDelegate {

  @Override
  public void notifyConflict(Node existing, Node other) {
    for (var bean : beans.get()) {
      bean.run("notifyConflict", target -> target.notifyConflict(existing, other));
    }
  }
}
