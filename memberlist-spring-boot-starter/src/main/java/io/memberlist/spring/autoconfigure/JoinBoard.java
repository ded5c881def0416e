package io.memberlist.spring.autoconfigure;

import io.memberlist.Internal;
import io.memberlist.JoinProgress;
import io.memberlist.Problem;
import io.memberlist.internal.node.JoinProgressSource;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.NodeStart;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Holds the join status, written by the lifecycle and read by the endpoint and the live page.
 *
 * @hidden
 */
@Internal
public final class JoinBoard implements JoinProgressSource, FeatureStatus, NodeStart {

  private volatile JoinStatus status = JoinStatus.initial(List.of());
  private volatile boolean alone;
  private volatile Supplier<List<Problem>> problems = List::of;
  private volatile BooleanSupplier searching = () -> false;
  private volatile BooleanSupplier awaited = () -> false;
  private volatile boolean startExpected;
  private volatile CompletableFuture<Boolean> firstAttempt =
      CompletableFuture.completedFuture(true);

  JoinBoard() {}

  /** Says whether the application is about to start its node. */
  synchronized void expectStart(boolean expected) {
    if (expected && firstAttempt.isDone()) {
      firstAttempt = new CompletableFuture<>();
    }
    startExpected = expected;
  }

  @Override
  public boolean isStartExpected() {
    return startExpected;
  }

  @Override
  public void afterFirstAttempt(Runnable action) {
    var unused = firstAttempt.thenRun(action);
  }

  /** Notes that an attempt to join has ended or been cancelled, or that there will be none. */
  public void attemptEnded() {
    firstAttempt.complete(true);
  }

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

  /** Sets what answers {@link #isSearching} for the current join. */
  public void searchingWhile(BooleanSupplier join) {
    searching = join;
  }

  /** Returns whether the node has reached nobody yet, although its seeds may name others. */
  public boolean isSearching() {
    return searching.getAsBoolean();
  }

  /** Sets what tells whether jobs are held back until the node has joined. */
  public void awaitedWhile(BooleanSupplier jobs) {
    awaited = jobs;
  }

  /** Returns whether jobs are held back until the node has joined. */
  public boolean isAwaited() {
    return awaited.getAsBoolean();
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
