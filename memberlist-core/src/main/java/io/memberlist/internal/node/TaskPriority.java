package io.memberlist.internal.node;

/**
 * The order in which the protocol thread takes tasks, and what happens to a task that finds its
 * queue full.
 */
public enum TaskPriority {
  /** The task is taken first, and the caller blocks while the queue is full. */
  BLOCKING,
  /**
   * The task is taken first, and is queued even beyond the limit. The caller must ensure that only
   * one such task of its own is queued at a time.
   */
  UNBOUNDED,
  /** The task is taken before {@link #LOW} ones, and is dropped if the queue is full. */
  HIGH,
  /** The task is taken last, and is dropped if the queue is full. */
  LOW
}
