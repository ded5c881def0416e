package io.memberlist.spring.internal.transaction;

import io.memberlist.spring.internal.transaction.HeldTasks.Kind;
import io.memberlist.spring.internal.transaction.HeldTasks.Task;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Holds tasks until the transaction in a subscriber's context ends. */
public final class SubscriberTransactions {

  private SubscriberTransactions() {}

  /**
   * Like {@link Transactions#afterCommit}, for the context's transaction. Falls back to that method
   * if there is none.
   *
   * @param order what the event must follow, or null if no caches are shared
   */
  public static void afterCommit(
      ContextView context,
      @Nullable EventOrder order,
      Runnable committed,
      Runnable inDoubt,
      Runnable commitFailed) {
    var own = Transactions.PRESENT ? Synchronization.in(context) : null;
    if (own == null) {
      if (order != null) {
        order.repeats().sendBeforeEvent(false);
      }
      Transactions.afterCommit(committed, inDoubt, commitFailed);
    } else {
      Runnable inOrder = () -> own.runAfterEvictions(committed, order, context);
      own.tasks.add(new Task(inOrder, inDoubt, commitFailed, Kind.ORDINARY));
    }
  }

  /** The key under which a subscriber's context has the tasks that wait for a method's end. */
  private record Call(@Nullable String method) {}

  /**
   * Like {@link EvictingCall}, for a method that has returned a {@code Mono} or {@code Flux}.
   * Returns what to hand to the caller instead of that result.
   */
  static @Nullable Object holdUntilEnd(
      @Nullable Object result, Class<?> type, Supplier<String> method) {
    if (result instanceof Mono<?> mono && type.isAssignableFrom(Mono.class)) {
      var call = new Call(method.get());
      return Mono.using(
          HeldTasks::new,
          held -> mono.contextWrite(all -> all.put(call, held)),
          SubscriberTransactions::release);
    }
    if (result instanceof Flux<?> flux && type.isAssignableFrom(Flux.class)) {
      var call = new Call(method.get());
      return Flux.using(
          HeldTasks::new,
          held -> flux.contextWrite(all -> all.put(call, held)),
          SubscriberTransactions::release);
    }
    return result;
  }

  private static void release(HeldTasks held) {
    held.complete(TransactionSynchronization.STATUS_COMMITTED);
  }

  /** Returns the tasks of the context's transaction, or null if it has none. Needs spring-tx. */
  static @Nullable HeldTasks tasksIn(ContextView context) {
    var own = Synchronization.in(context);
    return own == null ? null : own.tasks;
  }

  /** Loaded only if spring-tx is present. */
  private static final class Synchronization
      implements TransactionSynchronization, PriorityOrdered {

    private final HeldTasks tasks = new HeldTasks();
    private final TransactionContext transaction;
    private final AtomicBoolean repeated = new AtomicBoolean();

    private Synchronization(TransactionContext transaction) {
      this.transaction = transaction;
    }

    static @Nullable Synchronization in(ContextView context) {
      if (!context.hasKey(TransactionContext.class)) {
        return null;
      }
      var transaction = context.get(TransactionContext.class);
      // Spring's set of synchronizations is not thread-safe, and one transaction's operators may
      // run on several threads.
      synchronized (transaction) {
        var all = transaction.getSynchronizations();
        if (all == null || !transaction.isActualTransactionActive()) {
          return null;
        }
        for (var each : all) {
          if (each instanceof Synchronization own) {
            return own;
          }
        }
        var own = new Synchronization(transaction);
        all.add(own);
        return own;
      }
    }

    /** Sends an event of the committed transaction after its evictions. */
    void runAfterEvictions(Runnable send, @Nullable EventOrder order, ContextView context) {
      if (order != null && !repeated.getAndSet(true)) {
        order.repeats().sendBeforeEvent(true);
        var call = new Call(transaction.getCurrentTransactionName());
        if (context.hasKey(call)) {
          var release = order.hold();
          context.<HeldTasks>get(call).add(new Task(release, release, release, Kind.FOREIGN));
        }
      }
      send.run();
    }

    /**
     * Orders this first, so that cluster events published in the transaction are sent before those
     * that its after-commit listeners publish.
     */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> beforeCommit(boolean readOnly) {
      return Mono.fromRunnable(tasks::beforeCommit);
    }

    /**
     * Runs the tasks now, because Spring skips {@code afterCompletion} if another {@code
     * afterCommit} fails.
     */
    @Override
    public Mono<Void> afterCommit() {
      return afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public Mono<Void> afterCompletion(int status) {
      return Mono.fromRunnable(() -> tasks.complete(status));
    }
  }
}
