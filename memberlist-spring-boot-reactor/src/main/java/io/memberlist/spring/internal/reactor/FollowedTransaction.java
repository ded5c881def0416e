package io.memberlist.spring.internal.reactor;

/** A reactive transaction that the hooks have seen. */
final class FollowedTransaction {

  final TransactionObserver observer;
  private volatile boolean decisive;

  FollowedTransaction(TransactionObserver observer) {
    this.observer = observer;
  }

  /** Notes that the commit goes to the database, unlike that of a transaction that has joined. */
  void beforeDecisiveCommit() {
    decisive = true;
  }

  boolean isCommitting() {
    return decisive;
  }

  void completeIfDecisive(int status) {
    if (decisive) {
      observer.complete(status);
    }
  }
}
