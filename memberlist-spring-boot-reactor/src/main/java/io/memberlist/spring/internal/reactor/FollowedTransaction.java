package io.memberlist.spring.internal.reactor;

/** A reactive transaction that the hooks track, and its observer. */
final class FollowedTransaction {

  final TransactionObserver observer;
  private volatile boolean decisive;

  FollowedTransaction(TransactionObserver observer) {
    this.observer = observer;
  }

  /**
   * Records that the real database commit is starting, as opposed to the commit of an inner
   * transaction that only participates.
   */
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
