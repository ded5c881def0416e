package io.memberlist.spring.internal.events;

import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Tells whether the calling thread is in a transaction. Works without spring-tx. */
final class CallerTransaction {

  static final boolean PRESENT =
      ClassUtils.isPresent(
          "org.springframework.transaction.TransactionManager",
          CallerTransaction.class.getClassLoader());

  private CallerTransaction() {}

  static boolean isActive() {
    return PRESENT && TransactionSynchronizationManager.isActualTransactionActive();
  }
}
