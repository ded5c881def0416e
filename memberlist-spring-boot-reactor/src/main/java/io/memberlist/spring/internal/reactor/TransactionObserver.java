package io.memberlist.spring.internal.reactor;

/** Is told what becomes of one reactive transaction, on any thread. */
public interface TransactionObserver {

  /** A nested transaction has begun. */
  void savepoint(Object savepoint);

  /** A nested transaction is being rolled back. */
  void rollBackTo(Object savepoint);

  /** The commit is about to be tried. */
  void beforeCommit();

  /**
   * The transaction has ended, with a status of Spring's {@code TransactionSynchronization}. Only
   * the first call counts.
   */
  void complete(int status);
}
