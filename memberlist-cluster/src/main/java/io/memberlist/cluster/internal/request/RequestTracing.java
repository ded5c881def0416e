package io.memberlist.cluster.internal.request;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Carries a trace from an asker to the handlers. The bytes mean nothing to requests. */
public interface RequestTracing {

  /** Traces nothing. */
  RequestTracing NONE = new RequestTracing() {};

  /** Begins a request, and returns its trace, which is empty if there is none. */
  default byte[] asking(String type, CompletableFuture<?> result) {
    return new byte[0];
  }

  /** Calls a handler within the trace of its request. */
  default <A> CompletionStage<A> answering(
      String type, byte[] trace, Callable<? extends CompletionStage<A>> handler) throws Exception {
    return handler.call();
  }
}
