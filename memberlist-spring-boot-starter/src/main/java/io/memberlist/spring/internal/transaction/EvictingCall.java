package io.memberlist.spring.internal.transaction;

import io.memberlist.spring.internal.transaction.HeldTasks.Task;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A call of a method whose cache annotations evict after it returns. Spring may commit the method's
 * own transaction first, so that transaction's cluster events are held until the call ends, and are
 * sent after the evictions. Events of transactions that commit earlier in the call are not held.
 */
public final class EvictingCall {

  private static final boolean REACTIVE =
      Transactions.PRESENT && Transactions.isPresent("reactor.core.publisher.Mono");
  private static final ThreadLocal<@Nullable EvictingCall> CURRENT = new ThreadLocal<>();

  private final Supplier<String> transaction;
  private final @Nullable EvictingCall outer = CURRENT.get();
  private @Nullable HeldTasks held;
  private boolean transactionEnded;

  private EvictingCall(Supplier<String> transaction) {
    this.transaction = transaction;
  }

  /**
   * Begins a call on this thread.
   *
   * @param method gives the qualified method name, which Spring also uses as the transaction's name
   */
  public static EvictingCall begin(Supplier<String> method) {
    var call = new EvictingCall(method);
    CURRENT.set(call);
    return call;
  }

  /**
   * Returns what the method should return. A {@code Mono} or {@code Flux} commits and evicts only
   * when it is subscribed to, so it is made to hold the events until its own end.
   *
   * @param type the method's return type
   */
  public @Nullable Object returning(@Nullable Object result, Class<?> type) {
    return REACTIVE ? SubscriberTransactions.holdUntilEnd(result, type, transaction) : result;
  }

  /** Runs a task now, or holds it until an enclosing call has performed its evictions. */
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

  /** Returns whether the events of a committed transaction wait for this thread's evictions. */
  static boolean holdsEvents() {
    var call = CURRENT.get();
    return call != null && call.held != null;
  }

  /** Notes the end of a transaction without synchronization, whose name the thread never shows. */
  static void transactionEnded(String name) {
    var call = CURRENT.get();
    if (call != null && call.transaction.get().equals(name)) {
      call.transactionEnded = true;
    }
  }

  private boolean isInOwnTransaction() {
    return transactionEnded
        || (Transactions.PRESENT
            && TransactionSynchronizationManager.isActualTransactionActive()
            && transaction
                .get()
                .equals(TransactionSynchronizationManager.getCurrentTransactionName()));
  }

  /** Ends the call, and runs the tasks that have waited for it. */
  public void end() {
    CURRENT.set(outer); // A removal would make the next call allocate the entry anew.
    if (held != null) {
      held.complete(TransactionSynchronization.STATUS_COMMITTED);
    }
  }
}
