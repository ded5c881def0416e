package io.memberlist.internal.guard;

/**
 * Implemented by the test kit's event delegate, to hear of exceptions in the callbacks that it
 * cannot wrap, because they are not part of a configuration.
 */
public interface FailureRecorder {

  /** Receives what a channel's handler or task, a metrics listener or an observer has thrown. */
  void onCallbackFailure(Throwable failure);
}
