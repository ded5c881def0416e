package io.memberlist.spring.internal.transaction;

import io.memberlist.spring.internal.transaction.HeldTasks.Task;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The call of a method whose annotations evict once it has returned. If the method also begins a
 * transaction, Spring may commit that first. The transaction's events then wait for the end of the
 * call, so that they follow the evictions. Those of other transactions within the call do not.
 */
public final class EvictingCall {

  private static final ThreadLocal<@Nullable EvictingCall> CURRENT = new ThreadLocal<>();

  private final String transaction;
  private final @Nullable EvictingCall outer = CURRENT.get();
  private @Nullable HeldTasks held;

  private EvictingCall(String transaction) {
    this.transaction = transaction;
  }

  /**
   * Begins a call on this thread.
   *
   * @param method its class and name, which is what Spring calls the transaction of a method
   */
  public static EvictingCall begin(String method) {
    var call = new EvictingCall(method);
    CURRENT.set(call);
    return call;
  }

  /** Runs a task that is due now, or holds it if a call has yet to evict after its commit. */
  static void runAfterEvictions(Runnable task) {
    for (var call = CURRENT.get(); call != null; call = call.outer) {
      if (call.held == null && call.isInOwnTransaction()) {
        call.held = new HeldTasks();
      }
      if (call.held != null) {
        Runnable next = () -> runAfterEvictions(task);
        call.held.add(new Task(next, next, next, HeldTasks.Kind.FOREIGN));
        return;
      }
    }
    task.run();
  }

  private boolean isInOwnTransaction() {
    return Transactions.PRESENT
        && TransactionSynchronizationManager.isActualTransactionActive()
        && transaction.equals(TransactionSynchronizationManager.getCurrentTransactionName());
  }

  /** Ends the call, and runs the tasks that have waited for it. */
  public void end() {
    if (outer == null) {
      CURRENT.remove();
    } else {
      CURRENT.set(outer);
    }
    if (held != null) {
      held.complete(TransactionSynchronization.STATUS_COMMITTED);
    }
  }
}
