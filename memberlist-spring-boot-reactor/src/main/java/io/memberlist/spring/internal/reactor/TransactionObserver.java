package io.memberlist.spring.internal.reactor;

/** Receives the lifecycle callbacks of one reactive transaction, on any thread. */
public interface TransactionObserver {

  /** Called when a nested transaction has begun. */
  void savepoint(Object savepoint);

  /** Called before a nested transaction is rolled back. */
  void rollBackTo(Object savepoint);

  /** Called before the commit is attempted. */
  void beforeCommit();

  /**
   * Called when the transaction has ended, with a {@code TransactionSynchronization} status.
   * Implementations must ignore repeated calls.
   */
  void complete(int status);
}
