package io.memberlist.spring.test;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Reactive transactions of nothing, which answer on another thread as a driver does. */
public final class ReactiveDatabase extends AbstractReactiveTransactionManager {
  private static final long serialVersionUID = 1L;

  private boolean immediate;

  /** Returns a database that answers on the calling thread. */
  public static ReactiveDatabase immediate() {
    var database = new ReactiveDatabase();
    database.immediate = true;
    return database;
  }

  private Mono<Void> answer() {
    return immediate ? Mono.empty() : query();
  }

  /** Completes on another thread. */
  public static Mono<Void> query() {
    return Mono.just(1).publishOn(Schedulers.parallel()).then();
  }

  @Override
  protected Object doGetTransaction(TransactionSynchronizationManager manager) {
    return manager.isActualTransactionActive();
  }

  @Override
  protected boolean isExistingTransaction(Object transaction) {
    return (Boolean) transaction;
  }

  @Override
  protected Mono<Void> doBegin(
      TransactionSynchronizationManager manager, Object transaction, TransactionDefinition rules) {
    return answer();
  }

  @Override
  protected Mono<Object> doSuspend(TransactionSynchronizationManager manager, Object transaction) {
    return Mono.just(transaction);
  }

  @Override
  protected Mono<Void> doResume(
      TransactionSynchronizationManager manager, Object transaction, Object suspended) {
    return Mono.empty();
  }

  @Override
  protected Mono<Void> doCommit(
      TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
    return answer();
  }

  @Override
  protected Mono<Void> doRollback(
      TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
    return answer();
  }
}
