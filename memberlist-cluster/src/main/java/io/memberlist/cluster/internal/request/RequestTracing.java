package io.memberlist.cluster.internal.request;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Propagates a trace context from the sender of a request to its handlers. The bytes of the context
 * are opaque to this package.
 */
public interface RequestTracing {

  /** Traces nothing. */
  RequestTracing NONE = new RequestTracing() {};

  /**
   * Called when a request begins. Returns the trace context to send, or an empty array for none.
   */
  default byte[] asking(String type, CompletableFuture<?> result) {
    return new byte[0];
  }

  /** Calls a handler within the trace of its request. */
  default <A> CompletionStage<A> answering(
      String type, byte[] trace, Callable<? extends CompletionStage<A>> handler) throws Exception {
    return handler.call();
  }
}
