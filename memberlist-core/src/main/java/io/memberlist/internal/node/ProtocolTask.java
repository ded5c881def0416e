package io.memberlist.internal.node;

import io.memberlist.internal.core.Protocol;

/** A unit of work for the protocol thread, such as a received message or an application's call. */
@FunctionalInterface
public interface ProtocolTask {

  /** Runs on the protocol thread, and so must not block. */
  void run(Protocol protocol, long now);

  /** Is called instead of {@link #run} if the node is shut down before the task's turn. */
  default void onDiscard() {}
}
