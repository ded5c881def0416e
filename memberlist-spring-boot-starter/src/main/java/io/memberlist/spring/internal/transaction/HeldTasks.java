package io.memberlist.spring.internal.transaction;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;

/** The tasks that wait for the end of one transaction, in order. */
final class HeldTasks {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.spring.cluster");

  /** The widest rollback after which a task still runs. */
  enum Outlasts {
    NO_ROLLBACK,
    ROLLBACK_TO_SAVEPOINT,
    ANY_ROLLBACK
  }

  enum Turn {
    BEFORE_EVENTS,
    WITH_EVENTS
  }

  enum Kind {
    /** Of the released {@code AfterCommit.unlessRolledBack}. */
    EVICTION(Outlasts.NO_ROLLBACK, Turn.BEFORE_EVENTS),
    /** A transaction-aware cache evicts at the commit, and takes no notice of savepoints. */
    DEFERRED_EVICTION(Outlasts.ROLLBACK_TO_SAVEPOINT, Turn.BEFORE_EVENTS),
    /** This instance has evicted, and a rollback need not undo the change behind that. */
    APPLIED_EVICTION(Outlasts.ANY_ROLLBACK, Turn.BEFORE_EVENTS),
    ORDINARY(Outlasts.NO_ROLLBACK, Turn.WITH_EVENTS),
    /** Of another transaction, which has committed. */
    FOREIGN(Outlasts.ANY_ROLLBACK, Turn.WITH_EVENTS);

    private final Outlasts outlasts;
    private final Turn turn;

    Kind(Outlasts outlasts, Turn turn) {
      this.outlasts = outlasts;
      this.turn = turn;
    }
  }

  /**
   * What to do for each outcome but a plain rollback.
   *
   * @param commitFailed runs for a rollback after a failed commit, which may have reached the
   *     database all the same: JPA reports a connection that broke during the commit in this way
   */
  record Task(Runnable committed, Runnable inDoubt, Runnable commitFailed, Kind kind) {}

  private final List<Task> tasks = new ArrayList<>();

  /** The number of tasks at the time of each savepoint. */
  private final Map<Object, Integer> savepoints = new IdentityHashMap<>();

  private volatile boolean committing;
  private volatile boolean ended;
  private volatile int status;

  /** A task that comes after the end shares the outcome of the others. */
  void add(Task task) {
    synchronized (this) {
      if (!ended) {
        tasks.add(task);
        return;
      }
    }
    run(task);
  }

  boolean hasEnded() {
    return ended;
  }

  void beforeCommit() {
    committing = true;
  }

  synchronized void savepoint(Object savepoint) {
    savepoints.putIfAbsent(savepoint, tasks.size());
  }

  /** A savepoint that is unknown here was set before the first task. */
  synchronized void rollBackTo(Object savepoint) {
    int kept = Math.min(savepoints.getOrDefault(savepoint, 0), tasks.size());
    var later = tasks.subList(kept, tasks.size());
    later.removeIf(task -> task.kind.outlasts == Outlasts.NO_ROLLBACK);
  }

  /**
   * Takes a status of {@link TransactionSynchronization}, which its reactive twin shares. Only the
   * first call counts.
   */
  void complete(int status) {
    end(status).forEach(this::run);
  }

  /** Like {@link #complete}, but no event of a commit precedes one of its evictions. */
  void completeEvictionsFirst(int status) {
    var due = new ArrayList<>(end(status));
    if (status == TransactionSynchronization.STATUS_COMMITTED) {
      due.sort(Comparator.comparing(task -> task.kind.turn));
    }
    due.forEach(this::run);
  }

  private synchronized List<Task> end(int status) {
    if (ended) {
      return List.of();
    }
    this.status = status;
    ended = true;
    return List.copyOf(tasks);
  }

  private void run(Task task) {
    try {
      if (status == TransactionSynchronization.STATUS_COMMITTED
          || task.kind.outlasts == Outlasts.ANY_ROLLBACK) {
        task.committed.run();
      } else if (status != TransactionSynchronization.STATUS_ROLLED_BACK) {
        task.inDoubt.run();
      } else if (committing) {
        task.commitFailed.run();
      }
    } catch (RuntimeException e) {
      log.error("Could not tell the other members of a finished transaction", e);
    }
  }
}
