package io.memberlist.test;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** A cluster under test. Its nodes are named {@code node-1}, {@code node-2} and so on. */
public interface Cluster extends AutoCloseable {

  /** Returns all nodes, including those that are not running. */
  List<? extends ClusterNode> nodes();

  /**
   * Returns the node with the given number, starting at 1.
   *
   * @throws IllegalArgumentException if there is none
   */
  ClusterNode node(int number);

  /**
   * Returns the node with the given name.
   *
   * @throws IllegalArgumentException if there is none
   */
  ClusterNode node(String name);

  /** Returns the membership events reported by all nodes. */
  EventHistory history();

  /** Isolates the named nodes from all others in both directions. Earlier partitions remain. */
  void partition(String... names);

  /** Removes all partitions. */
  void heal();

  /** Returns whether the running nodes that have not left see exactly one another, all alive. */
  boolean converged();

  /**
   * Waits until {@link #converged()}, for up to five minutes of virtual time or one of real time.
   *
   * @throws AssertionError if the time limit is exceeded
   */
  void awaitConverged();

  /**
   * Waits until {@link #converged()}.
   *
   * @throws AssertionError if the time limit is exceeded
   */
  void awaitConverged(Duration limit);

  /**
   * Waits until a condition holds.
   *
   * @throws AssertionError if the time limit is exceeded
   */
  void awaitUntil(BooleanSupplier condition, Duration limit);

  /** Stops all nodes. */
  @Override
  void close();
}
