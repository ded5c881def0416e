package io.memberlist.spring.cluster;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Defers a message until the commit, so that its receivers can see the related database changes.
 * Works without spring-tx on the classpath.
 */
final class AfterCommit {

  private static final boolean TRANSACTIONS =
      ClassUtils.isPresent(
          "org.springframework.transaction.support.TransactionSynchronizationManager",
          AfterCommit.class.getClassLoader());

  private AfterCommit() {}

  /** Now, or after the transaction of this thread; not at all if that is rolled back. */
  static void run(Runnable task) {
    if (!TRANSACTIONS || !End.wait(task)) {
      task.run();
    }
  }

  /**
   * Uses {@code afterCompletion}, which also runs for synchronizations registered during {@code
   * afterCommit}. Loaded only if spring-tx is present.
   */
  private record End(Runnable task) implements TransactionSynchronization {

    static boolean wait(Runnable task) {
      if (!TransactionSynchronizationManager.isActualTransactionActive()
          || !TransactionSynchronizationManager.isSynchronizationActive()) {
        return false;
      }
      TransactionSynchronizationManager.registerSynchronization(new End(task));
      return true;
    }

    @Override
    public void afterCompletion(int status) {
      if (status != STATUS_ROLLED_BACK) {
        task.run();
      }
    }
  }
}
