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

  /** Runs the task now or, within a transaction, once that is known to have committed. */
  public static void run(Runnable task) {
    Transactions.afterCommit(task, () -> {}, () -> {});
  }

  /** Like {@link #run}, but also runs the task if the outcome of the transaction is unknown. */
  public static void unlessRolledBack(Runnable task) {
    Transactions.unlessRolledBack(task);
  }
}
