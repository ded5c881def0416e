package io.memberlist.spring.internal.request;

import io.memberlist.cluster.internal.request.RequestTracing;
import io.memberlist.spring.internal.telemetry.Traces;
import io.micrometer.observation.Observation;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Continues the asker's trace in the handlers of its request. */
record ObservedRequests(Traces traces) implements RequestTracing {

  @Override
  public byte[] asking(String type, CompletableFuture<?> result) {
    var sending = traces.send(Traces.Message.REQUEST, type, null);
    stopAfter(result, sending.observation());
    return sending.trace();
  }

  @Override
  public <A> CompletionStage<A> answering(
      String type, byte[] trace, Callable<? extends CompletionStage<A>> handler) throws Exception {
    var observation = traces.receive(Traces.Message.REQUEST, type, trace);
    CompletionStage<A> answer;
    try (var scope = observation.openScope()) {
      answer = handler.call();
    } catch (Exception | Error e) {
      observation.error(e).stop();
      throw e;
    }
    stopAfter(answer, observation);
    return answer;
  }

  private static void stopAfter(CompletionStage<?> stage, Observation observation) {
    if (!observation.isNoop()) {
      stage.whenComplete((value, e) -> (e == null ? observation : observation.error(e)).stop());
    }
  }
}
