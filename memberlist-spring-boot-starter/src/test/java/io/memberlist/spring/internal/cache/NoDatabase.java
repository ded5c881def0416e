package io.memberlist.spring.internal.cache;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** Transactions of nothing. */
public final class NoDatabase extends AbstractPlatformTransactionManager {

  private static final long serialVersionUID = 1L;

  public RuntimeException failure;

  @Override
  protected Object doGetTransaction() {
    return "transaction";
  }

  @Override
  protected void doBegin(Object transaction, TransactionDefinition definition) {}

  @Override
  protected void doCommit(DefaultTransactionStatus status) {
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  protected void doRollback(DefaultTransactionStatus status) {}
}
