package io.memberlist.spring.cluster;

import io.memberlist.Internal;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Defers a message until the commit, so that its receivers can see the related database changes.
 * Works without spring-tx on the classpath.
 *
 * @hidden
 */
@Internal
public final class AfterCommit {

  private static final boolean TRANSACTIONS =
      ClassUtils.isPresent(
          "org.springframework.transaction.support.TransactionSynchronizationManager",
          AfterCommit.class.getClassLoader());

  private AfterCommit() {}

  /** Runs the task now or, within a transaction, once that is known to have committed. */
  public static void run(Runnable task) {
    if (!TRANSACTIONS || !End.wait(task, false)) {
      task.run();
    }
  }

  /** Like {@link #run}, but also runs the task if the outcome of the transaction is unknown. */
  public static void unlessRolledBack(Runnable task) {
    if (!TRANSACTIONS || !End.wait(task, true)) {
      task.run();
    }
  }

  /**
   * Uses {@code afterCompletion}, which also runs for synchronizations registered during {@code
   * afterCommit}. Loaded only if spring-tx is present.
   */
  private record End(Runnable task, boolean inDoubt) implements TransactionSynchronization {

    static boolean wait(Runnable task, boolean inDoubt) {
      if (!TransactionSynchronizationManager.isActualTransactionActive()
          || !TransactionSynchronizationManager.isSynchronizationActive()) {
        return false;
      }
      TransactionSynchronizationManager.registerSynchronization(new End(task, inDoubt));
      return true;
    }

    @Override
    public void afterCompletion(int status) {
      if (status == STATUS_COMMITTED || inDoubt && status == STATUS_UNKNOWN) {
        task.run();
      }
    }
  }
}
