package io.memberlist.spring.internal.transaction;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.WaitingEvictions;
import io.memberlist.cluster.internal.handoff.HandOff;
import io.memberlist.cluster.internal.handoff.NoThreadException;
import io.memberlist.internal.guard.CleanThreads;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.reactive.TransactionalOperator;

/**
 * When a reactive transaction commits, resends the evictions that were sent while it was open. An
 * eviction is a plain method call, which cannot tell which reactive transaction it belongs to.
 * Repeats are harmless, so it is repeated for every open transaction. Works without spring-tx and
 * Reactor. Thread-safe.
 */
public final class CommitRepeats implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  private static final long PAUSE_MILLIS = 50;

  /** Each commit repeats the evictions of all that overlap it, so early repeats need a bound. */
  static final int MOST_EARLY_REPEATS = 250;

  private static final long NONE = Long.MAX_VALUE;

  /**
   * A commit in progress. {@code begunAt} is the sequence number of the last eviction before its
   * transaction began.
   */
  private record Commit(long begunAt, BooleanSupplier completed) {}

  private final Consumer<Eviction> sender;
  private final Executor afterPause;
  private final WaitingEvictions remembered = new WaitingEvictions();

  /**
   * The sequence number at which each open transaction began. Weak, because an application may
   * never end a transaction that it began manually.
   */
  private final Map<Object, Long> open = new WeakHashMap<>();

  private final Map<Object, Commit> committing = new HashMap<>();

  /** Held weakly, because an application may discard a manager, such as a tenant's. */
  private final Set<Object> watchedManagers =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private long dueAfter = NONE;

  /** The repeats that have been sent ahead of cluster events since the timer last ran. */
  private int earlyRepeats;

  private long overtakingEvents;
  private boolean pausing;
  private boolean scheduled;
  private boolean closed;

  /** Creates an instance that watches no manager yet. {@code sender} sends a repeat. */
  public CommitRepeats(Consumer<Eviction> sender) {
    this(sender, timer());
  }

  CommitRepeats(Consumer<Eviction> sender, Executor afterPause) {
    this.sender = sender;
    this.afterPause = afterPause;
  }

  /**
   * Returns an executor that delays each task. Its thread ends when idle, so it needs no shutdown.
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The task logs its failures.
  private static Executor timer() {
    var timer =
        new ScheduledThreadPoolExecutor(
            1, CleanThreads.withCurrentLoader().named("memberlist-eviction-repeats"));
    timer.setKeepAliveTime(1, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    return task -> timer.schedule(task, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Tracks a bean's transactions if it is a reactive transaction manager. */
  public void watch(Object bean) {
    if (Transactions.PRESENT) {
      Listener.addTo(bean, this);
    }
  }

  /**
   * Tracks the existing reactive transaction managers, including those that no post-processor has
   * seen, such as a parent context's.
   */
  public void watchExisting(ListableBeanFactory beans) {
    if (Transactions.PRESENT) {
      Listener.addToExisting(beans, this);
    }
  }

  /**
   * Fails if the application has a {@code TransactionalOperator} whose manager cannot be watched,
   * because no manager is a bean.
   */
  public static void requireManager(ListableBeanFactory beans) {
    if (Transactions.PRESENT) {
      Listener.requireManager(beans);
    }
  }

  /** Records an eviction being sent, so that it is repeated if an open transaction commits. */
  public synchronized void remember(Eviction eviction) {
    if (!open.isEmpty()) {
      remembered.add(eviction);
    }
  }

  private synchronized void begun(Object transaction) {
    open.put(transaction, remembered.number());
  }

  private synchronized void rolledBack(Object transaction) {
    open.remove(transaction);
    forgetIfIdle();
  }

  private synchronized void committing(Object transaction, BooleanSupplier completed) {
    var begunAt = open.remove(transaction);
    if (begunAt != null && begunAt < remembered.number()) {
      committing.put(transaction, new Commit(begunAt, completed));
      schedule();
    }
    forgetIfIdle();
  }

  /**
   * Sends a commit's repeats immediately, unless the pause after the previous batch is still
   * running. All commits during that pause share the next batch.
   */
  private void committed(Object transaction) {
    List<Eviction> batch;
    synchronized (this) {
      var commit = committing.remove(transaction);
      if (commit == null) {
        return;
      }
      dueAfter = Math.min(dueAfter, commit.begunAt);
      batch = pausing ? List.of() : takeBatch();
    }
    send(batch);
  }

  /**
   * Sends the repeats that a cluster event must follow, without waiting for the pause.
   *
   * @param inCommit whether the event's own transaction has just committed. Spring tells the
   *     listener of that only later, so all commits in progress are repeated now, and again then.
   */
  synchronized void sendBeforeEvent(boolean inCommit) {
    long after = dueAfter;
    if (inCommit) {
      for (var commit : committing.values()) {
        after = Math.min(after, commit.begunAt);
      }
    }
    if (after == NONE) {
      return;
    }
    if (earlyRepeats < MOST_EARLY_REPEATS) {
      var batch = remembered.since(after);
      earlyRepeats += batch.size();
      dueAfter = NONE;
      send(batch); // Under the lock, so that no other event finds nothing due and goes first.
    } else if (overtakingEvents++ == 0) {
      log.warn(
          "Reactive transactions repeat more than {} cache evictions in {} ms, so their cluster"
              + " events may arrive before those repeats. Put new values into the events",
          MOST_EARLY_REPEATS,
          PAUSE_MILLIS);
    }
  }

  /** Returns how often cluster events have gone ahead of repeats, because of the bound. */
  public synchronized long overtakingEvents() {
    return overtakingEvents;
  }

  private void endPause() {
    List<Eviction> batch;
    synchronized (this) {
      earlyRepeats = 0;
      scheduled = false;
      batch = takeBatch();
    }
    send(batch);
  }

  private void schedule() {
    if (!scheduled && !closed) {
      scheduled = true;
      try {
        HandOff.to(afterPause, this::endPause);
      } catch (NoThreadException _) {
        // Do not fail the commit. Without a timer there are no pauses, so each commit sends
        // immediately.
        scheduled = false;
        pausing = false;
      }
    }
  }

  private List<Eviction> takeBatch() {
    // Poll for completed commits, because Spring calls no listener if an afterCommit callback
    // throws.
    for (var commits = committing.values().iterator(); commits.hasNext(); ) {
      var commit = commits.next();
      if (commit.completed.getAsBoolean()) {
        dueAfter = Math.min(dueAfter, commit.begunAt);
        commits.remove();
      }
    }
    var batch = dueAfter == NONE ? List.<Eviction>of() : remembered.since(dueAfter);
    dueAfter = NONE;
    pausing = !batch.isEmpty();
    if (pausing || !committing.isEmpty()) {
      schedule();
    }
    forgetIfIdle();
    return batch;
  }

  private void forgetIfIdle() {
    if (open.isEmpty() && committing.isEmpty() && dueAfter == NONE) {
      remembered.clear();
    }
  }

  /** Sends a batch and only logs failures, because the transaction has already committed. */
  private void send(List<Eviction> batch) {
    try {
      batch.forEach(sender);
    } catch (RuntimeException e) {
      log.error("Could not repeat cache evictions after a reactive transaction", e);
    }
  }

  /**
   * Sends pending repeats and unregisters from the managers, which may outlive this application.
   */
  @Override
  public void close() {
    watchedManagers.forEach(manager -> new Listener(this).removeFrom(manager));
    synchronized (this) {
      closed = true;
    }
    endPause();
  }

  /** Loaded only if spring-tx is present. */
  private record Listener(CommitRepeats repeats) implements TransactionExecutionListener {

    static void requireManager(ListableBeanFactory beans) {
      var operators =
          BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
              beans, TransactionalOperator.class, true, false);
      var managers =
          BeanFactoryUtils.beanNamesForTypeIncludingAncestors(
              beans, ReactiveTransactionManager.class, true, false);
      if (operators.length > 0 && managers.length == 0) {
        throw new IllegalStateException(
            "Shared caches repeat their evictions when a reactive transaction commits, and cannot"
                + " see the commits of the TransactionalOperator '"
                + operators[0]
                + "'. Make its ReactiveTransactionManager a bean");
      }
    }

    static void addToExisting(ListableBeanFactory beans, CommitRepeats repeats) {
      BeanFactoryUtils.beansOfTypeIncludingAncestors(
              beans, ReactiveTransactionManager.class, false, false)
          .values()
          .forEach(manager -> addTo(manager, repeats));
    }

    /**
     * Adds the listener to a copy of the manager's list, because other threads may be iterating
     * over it.
     */
    static void addTo(Object bean, CommitRepeats repeats) {
      if (bean instanceof ReactiveTransactionManager
          && bean instanceof ConfigurableTransactionManager manager) {
        var listener = new Listener(repeats);
        var all = new CopyOnWriteArrayList<>(manager.getTransactionExecutionListeners());
        if (all.addIfAbsent(listener)) {
          manager.setTransactionExecutionListeners(all);
          repeats.watchedManagers.add(manager);
        }
      }
    }

    private void removeFrom(Object bean) {
      var manager = (ConfigurableTransactionManager) bean;
      var all = new CopyOnWriteArrayList<>(manager.getTransactionExecutionListeners());
      all.remove(this);
      manager.setTransactionExecutionListeners(all);
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
      if (failure == null && !transaction.isNested()) {
        repeats.begun(transaction);
      }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
      repeats.committing(transaction, transaction::isCompleted);
    }

    /** Repeats evictions even after a failed commit, which may still have reached the database. */
    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
      repeats.committed(transaction);
    }

    /**
     * Repeats evictions if a commit was attempted, because Spring reports some failed commits as
     * rollbacks.
     */
    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
      repeats.committed(transaction);
      repeats.rolledBack(transaction);
    }
  }
}
