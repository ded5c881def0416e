package io.memberlist.cluster.internal.handoff;

import java.util.concurrent.RejectedExecutionException;

/** Says that a task has not run and never will, because its executor could not create a thread. */
public final class NoThreadException extends RejectedExecutionException {

  private static final long serialVersionUID = 1L;

  NoThreadException(OutOfMemoryError cause) {
    super("there was no thread for it (" + cause.getMessage() + ")", cause);
  }
}
