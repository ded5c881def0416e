package io.memberlist.internal.node;

import io.memberlist.internal.core.Protocol;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The clock of a node, and the threads that run its work.
 *
 * <p>There are two kinds of thread. The single <em>protocol thread</em> owns the {@link Protocol}
 * and must never block. <em>Workers</em> run whatever may block: streams, name lookups and slow
 * delegates. A simulation has neither, and runs both kinds of work as events in virtual time.
 *
 * <p>So that the same code runs in both, an operation that has to wait returns a {@link
 * CompletableFuture}. In production the worker blocks in {@link #resumeOnWorker} or {@link
 * NodeNetwork#dial}, which then return a completed future. In a simulation they return at once, and
 * a later event completes the future.
 */
public interface NodeScheduler extends Executor {

  /** Returns the node's monotonic time. Only differences between its values are meaningful. */
  long nanoTime();

  /** Converts a value of {@link #nanoTime} to wall-clock time, always with the same result. */
  Instant instant(long nanos);

  /**
   * Returns the current time as {@link #instant} counts it. A simulation returns the wall clock's
   * instead, because the callers let their entries expire in real time.
   */
  default Instant realTime() {
    return Instant.now();
  }

  /**
   * Queues a task for the protocol thread. Tasks of the same priority run in order.
   *
   * @param bytes the approximate memory that a {@code HIGH} or {@code LOW} task retains
   * @return false if the task was dropped because the queue is full
   */
  boolean submit(ProtocolTask task, TaskPriority priority, int bytes);

  /** Returns the number of tasks queued for the protocol thread. */
  int queuedTasks();

  /** Returns whether the caller is the protocol thread, and so must not wait for it. */
  boolean inProtocolThread();

  /** Returns whether other threads read the protocol's state, which must then be published. */
  boolean isMultiThreaded();

  /** Handles an exception that a protocol task has thrown, which is a bug in this library. */
  void onProtocolError(Throwable error);

  /**
   * Runs a task on a worker, where it may block.
   *
   * @throws RejectedExecutionException if the node is shut down, or no thread is available
   */
  @Override
  void execute(Runnable task);

  /**
   * Schedules an action, which must not block, for a value of {@link #nanoTime}.
   *
   * @return a handle to cancel the action, or null if the node is shut down
   */
  @Nullable Future<?> scheduleAt(long nanos, Runnable action);

  /**
   * Returns a future with the same outcome whose dependent stages run on a worker. Without this,
   * they would run on the protocol thread that completes the original.
   *
   * @param operation the name of the operation, for the message of an exception
   */
  <T> CompletableFuture<T> resumeOnWorker(CompletableFuture<T> future, String operation);

  /**
   * Blocks an application's thread until the future completes.
   *
   * @param operation the name of the operation, for the message of an exception
   */
  <T> T await(CompletableFuture<T> future, long timeoutNanos, String operation)
      throws TimeoutException;

  /** Signals that a call to the application was added to the queue. */
  void onDeliveryQueued(DeliveryQueue queue);

  /**
   * Asks for a check of the node's own health, because something other than routine probing has
   * happened. An idle node runs no such checks.
   */
  default void scheduleSelfCheck() {}

  /** Returns whether shutdown has begun, after which failures are expected and not logged. */
  boolean isClosed();
}
