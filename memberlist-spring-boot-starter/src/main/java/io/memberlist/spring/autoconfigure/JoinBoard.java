package io.memberlist.spring.autoconfigure;

import io.memberlist.Internal;
import io.memberlist.JoinProgress;
import io.memberlist.Problem;
import io.memberlist.spring.internal.status.FeatureStatus;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Holds the join status, written by the lifecycle and read by the endpoint and the live page.
 *
 * @hidden
 */
@Internal
public final class JoinBoard implements Supplier<JoinProgress>, FeatureStatus {

  private volatile JoinStatus status = JoinStatus.initial(List.of());
  private volatile boolean alone;
  private volatile Supplier<List<Problem>> problems = List::of;

  JoinBoard() {}

  /** Returns the current join status. */
  public JoinStatus status() {
    return status;
  }

  @Override
  public JoinProgress get() {
    return status;
  }

  /** Applies a change to the status atomically. */
  public synchronized void update(UnaryOperator<JoinStatus> change) {
    status = change.apply(status);
    alone = false;
  }

  /** Sets what knows the problems of the current join. */
  public void reportFrom(Supplier<List<Problem>> join) {
    problems = join;
  }

  @Override
  public List<Problem> problems() {
    return problems.get();
  }

  /** Notes that the latest attempt has shown this node to be the first of its cluster. */
  public void foundAlone() {
    alone = true;
  }

  /** Returns whether the seeds led only to this node at the latest attempt. */
  public boolean isAlone() {
    return alone;
  }
}
