package io.memberlist.spring.internal.node.delegates;

import io.memberlist.EventDelegate;
import io.memberlist.JoinResult;
import io.memberlist.Node;
import java.util.List;
import java.util.function.Supplier;

/** Passes each membership event to all beans, in order. */
record CompositeEventDelegate(Supplier<List<DelegateBean<EventDelegate>>> beans)
    implements EventDelegate {

  @Override
  public void notifyJoin(Node node) {
    for (var bean : beans.get()) {
      bean.run("notifyJoin", target -> target.notifyJoin(node));
    }
  }

  @Override
  public void notifyLeave(Node node) {
    for (var bean : beans.get()) {
      bean.run("notifyLeave", target -> target.notifyLeave(node));
    }
  }

  @Override
  public void notifyUpdate(Node node) {
    for (var bean : beans.get()) {
      bean.run("notifyUpdate", target -> target.notifyUpdate(node));
    }
  }

  @Override
  public void notifySuspect(Node node, List<String> accusers) {
    for (var bean : beans.get()) {
      bean.run("notifySuspect", target -> target.notifySuspect(node, accusers));
    }
  }

  @Override
  public void notifyRecover(Node node) {
    for (var bean : beans.get()) {
      bean.run("notifyRecover", target -> target.notifyRecover(node));
    }
  }

  @Override
  public void notifyReap(Node node) {
    for (var bean : beans.get()) {
      bean.run("notifyReap", target -> target.notifyReap(node));
    }
  }

  @Override
  public void notifyRejoin(JoinResult result) {
    for (var bean : beans.get()) {
      bean.run("notifyRejoin", target -> target.notifyRejoin(result));
    }
  }

  @Override
  public void notifyFailure(Throwable cause) {
    for (var bean : beans.get()) {
      bean.run("notifyFailure", target -> target.notifyFailure(cause));
    }
  }
}
