package io.memberlist.spring.internal.node.join;

import io.memberlist.Problem;
import io.memberlist.internal.node.JoinProgress;
import io.memberlist.internal.node.JoinProgressSource;
import io.memberlist.spring.internal.status.FeatureStatus;
import io.memberlist.spring.internal.status.NodeStart;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Holds the progress of the node's start and join, which the lifecycle writes and other beans read.
 */
public final class JoinBoard implements JoinProgressSource, FeatureStatus, NodeStart {

  /** What a join attempt has found instead of a cluster to join. */
  public enum Finding {
    /** No attempt has ended, or the latest has succeeded. */
    NONE,
    /** This node is the cluster's first member. */
    ALONE,
    /** Too few seeds have answered. */
    SEEDS_AWAY,
    /** A seed has answered, but has another label, for example. */
    TURNED_AWAY,
    /** A seed has answered in a key that this node lacks. */
    OTHER_KEY;

    /** Returns whether a member is running that does not let this node in. */
    public boolean isRefusal() {
      return this == TURNED_AWAY || this == OTHER_KEY;
    }
  }

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private volatile JoinStatus status = JoinStatus.initial(List.of());
  private volatile Finding finding = Finding.NONE;
  private volatile Supplier<List<Problem>> problems = List::of;
  private volatile BooleanSupplier searching = () -> false;
  private volatile BooleanSupplier jobsWait = () -> true;
  private volatile Runnable afterEachAttempt = () -> {};
  private volatile boolean startExpected;
  private volatile CompletableFuture<Boolean> firstAttempt =
      CompletableFuture.completedFuture(true);

  public JoinBoard() {}

  /** Records whether the application is about to start its node. */
  public synchronized void expectStart(boolean expected) {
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

  /** Records that a join attempt has ended or been cancelled, or that none will be made. */
  public void attemptEnded() {
    firstAttempt.complete(true);
    afterEachAttempt.run();
  }

  /** Sets what {@link #attemptEnded} runs. */
  public void afterEachAttempt(Runnable action) {
    afterEachAttempt = action;
  }

  /** Returns the current join status. */
  public JoinStatus status() {
    return status;
  }

  @Override
  public JoinProgress get() {
    return status;
  }

  @Override
  public boolean wasRefused() {
    return finding.isRefusal();
  }

  /** Applies a change to the status atomically. */
  public void update(UnaryOperator<JoinStatus> change) {
    synchronized (this) {
      status = change.apply(status);
      finding = Finding.NONE;
    }
    changed();
  }

  /** Records that no retry follows. Unlike {@link #update}, this keeps the {@link #finding}. */
  public void joinCancelled() {
    synchronized (this) {
      status = status.withoutRetry();
    }
    changed();
  }

  /** Adds a listener for changes of {@link #status} and {@link #finding}. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  private void changed() {
    for (var listener : listeners) {
      listener.run();
    }
  }

  /**
   * Returns whether an attempt has joined the cluster, or found this node to be its first member.
   */
  public boolean isSettled() {
    return status.joined() || isAlone();
  }

  /** Sets the source of {@link #problems} for the current join. */
  void reportFrom(Supplier<List<Problem>> join) {
    problems = join;
  }

  @Override
  public List<Problem> problems() {
    return problems.get();
  }

  /** Sets the source of {@link #isSearching} for the current join. */
  public void searchingWhile(BooleanSupplier join) {
    searching = join;
  }

  /** Returns whether the node has found no other member yet, although its seeds may lead to one. */
  public boolean isSearching() {
    return searching.getAsBoolean();
  }

  /** Returns whether a seed has answered the latest attempt in another key, and is asked again. */
  public boolean isKeptOutByKey() {
    return finding == Finding.OTHER_KEY && status.nextAttempt() != null;
  }

  /** Sets what tells whether the jobs still wait for the join. */
  public void jobsWaitWhile(BooleanSupplier condition) {
    jobsWait = condition;
  }

  /** Returns whether the jobs wait for as long as the keys differ. */
  boolean keyHoldsJobsBack() {
    return isKeptOutByKey() && jobsWait.getAsBoolean();
  }

  /** Records what the latest join attempt has found, until the next {@link #update}. */
  void found(Finding latest) {
    finding = latest;
    changed();
  }

  public Finding finding() {
    return finding;
  }

  /** Returns whether the latest join attempt found this node to be the cluster's first member. */
  public boolean isAlone() {
    return finding == Finding.ALONE;
  }
}
