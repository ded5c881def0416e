package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import io.memberlist.spring.internal.transaction.Transactions;

/**
 * Defers a message until the commit, so that its receivers can see the related database changes.
 *
 * @hidden
 */
@Internal
public final class AfterCommit {

  private AfterCommit() {}

  /** Runs the task after the current transaction has committed, or now if there is none. */
  public static void run(Runnable task) {
    Transactions.afterCommit(task, () -> {}, () -> {});
  }

  /** Like {@link #run}, but also runs the task if the outcome of the transaction is unknown. */
  public static void unlessRolledBack(Runnable task) {
    Transactions.unlessRolledBack(task);
  }
}
