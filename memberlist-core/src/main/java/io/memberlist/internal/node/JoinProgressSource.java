package io.memberlist.internal.node;

/**
 * Lets the live page ask the starter how the join is going. A bean of the type {@code Supplier}
 * would be taken for one of the application's functions by Spring Cloud Stream.
 */
@FunctionalInterface
public interface JoinProgressSource {

  /** Returns the progress without blocking. */
  JoinProgress get();

  /** Returns whether a seed has answered the last attempt, but has not let this node in. */
  default boolean wasRefused() {
    return false;
  }
}
