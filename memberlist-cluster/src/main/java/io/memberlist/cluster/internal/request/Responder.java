package io.memberlist.cluster.internal.request;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.codec.TooLargeException;
import io.memberlist.cluster.internal.codec.UnreadableException;
import io.memberlist.cluster.internal.request.RequestMessage.Failure;
import io.memberlist.cluster.internal.request.RequestMessage.Question;
import io.memberlist.cluster.request.Answer.Failure.Cause;
import io.memberlist.cluster.request.RequestHandler;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.cluster.request.RequestType;
import io.memberlist.cluster.request.Requests.Counter;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs this node's handlers for the requests of members, and sends their answers. */
final class Responder {

  /**
   * Limits the total size of unanswered requests, as a multiple of the maximum size of one request.
   */
  private static final int WAITING_BYTES_FACTOR = 16;

  /**
   * The maximum number of trace contexts kept for requests that have not arrived yet. Few are
   * needed, because a request directly follows its trace context unless it is lost.
   */
  private static final int MAX_TRACES = 256;

  private record Handler<Q, A>(
      RequestType<Q, A> type, RequestHandler<Q, ? extends CompletionStage<A>> code) {}

  /** A request that has been admitted and not yet answered. */
  private static final class Call {
    final String asker;
    final Question question;
    final long deadline;
    final byte @Nullable [] trace;

    Call(String asker, Question question, byte @Nullable [] trace, long now) {
      this.trace = trace;
      this.asker = asker;
      this.question = question;
      deadline = now + TimeUnit.MILLISECONDS.toNanos(question.timeoutMillis());
    }
  }

  private final Channel channel;
  private final RequestLimits limits;
  private final Outcomes outcomes;
  private final Outbox outbox;
  private final Workers workers;
  private final Map<String, Handler<?, ?>> handlers = new ConcurrentHashMap<>();
  private final Set<Call> calls = new HashSet<>();
  private long bytes;

  /**
   * The trace contexts of requests that have not arrived yet, by request ID, oldest first. Only the
   * channel's handler uses this map, so it needs no lock.
   */
  private final Map<Long, byte[]> traces = new LinkedHashMap<>();

  volatile RequestTracing tracing = RequestTracing.NONE;

  Responder(
      Memberlist node, Channel channel, RequestLimits limits, Outcomes outcomes, Outbox outbox) {
    this.outbox = outbox;
    this.channel = channel;
    this.limits = limits;
    this.outcomes = outcomes;
    workers = new Workers(node, channel.name() + ".handler", limits.handlers());
  }

  static long maxWaitingBytes(RequestLimits limits) {
    return (long) WAITING_BYTES_FACTOR * limits.maxBytes();
  }

  <Q, A> void handle(RequestType<Q, A> type, RequestHandler<Q, ? extends CompletionStage<A>> code) {
    if (handlers.putIfAbsent(type.name(), new Handler<>(type, code)) != null) {
      throw new IllegalStateException(
          "request '" + type.name() + "' already has a handler, and can have only one");
    }
  }

  void removeHandler(String type) {
    handlers.remove(type);
  }

  void traced(RequestMessage.Trace trace) {
    if (trace.headers().length <= RequestMessage.Trace.MAX_BYTES) {
      traces.put(trace.id(), trace.headers());
    }
    if (traces.size() > MAX_TRACES) {
      traces.remove(traces.keySet().iterator().next());
    }
  }

  void asked(String asker, Question question) {
    var handler = handlers.get(question.type());
    var call = new Call(asker, question, traces.remove(question.id()), channel.nanoTime());
    int size = question.body().length;
    if (handler == null) {
      fail(call, Cause.NO_HANDLER, "there is no handler for '" + question.type() + "'");
    } else if (size > limits.maxBytes()) {
      refuse(call, Cause.BAD_REQUEST, tooLarge("request", size));
    } else if (!admit(call)) {
      refuseAsBusy(call);
    } else {
      start(handler, call);
    }
  }

  private void start(Handler<?, ?> handler, Call call) {
    workers.execute(call.question.type(), () -> run(handler, call));
  }

  /**
   * Lets a call wait until its asker has taken its earlier answers. Meanwhile it gives up its place
   * among the calls, so that a frozen asker does not make this node busy for the others.
   */
  private void putOff(Handler<?, ?> handler, Call call) {
    release(call);
    Runnable resume =
        () -> {
          add(call);
          start(handler, call);
        };
    if (!outbox.putOff(call.asker, call.question.body().length, call.deadline, resume)) {
      refuseAsBusy(call);
    }
  }

  private void refuseAsBusy(Call call) {
    var text = "too many requests are waiting for handlers; at most %d (%s) and %d times %s may";
    refuse(
        call,
        Cause.BUSY,
        text.formatted(
            limits.maxOpen(),
            outcomes.setting("maxOpen"),
            WAITING_BYTES_FACTOR,
            outcomes.setting("maxBytes")));
  }

  private String tooLarge(String what, long size) {
    return "the %s has %d bytes; send less, or raise %s from %d bytes where it is handled"
        .formatted(what, size, outcomes.setting("maxBytes"), limits.maxBytes());
  }

  private synchronized boolean admit(Call call) {
    int size = call.question.body().length;
    if (calls.size() >= limits.maxOpen() || bytes + size > maxWaitingBytes(limits)) {
      return false;
    }
    add(call);
    return true;
  }

  private synchronized void add(Call call) {
    calls.add(call);
    bytes += call.question.body().length;
  }

  private synchronized void release(Call call) {
    bytes -= calls.remove(call) ? call.question.body().length : 0;
  }

  private <Q, A> void run(Handler<Q, A> handler, Call call) {
    if (outbox.isBehind(call.asker)) {
      putOff(handler, call);
      return;
    }
    outbox.startNextCall(call.asker);
    if (channel.nanoTime() > call.deadline) {
      var text = "no handler was free before the asker's time ran out; raise %s from %d";
      refuse(call, Cause.BUSY, text.formatted(outcomes.setting("handlers"), limits.handlers()));
      return;
    }
    Q request;
    try {
      request = handler.type.request().reader().apply(call.question.body());
    } catch (RuntimeException | Error e) {
      failed(call, Cause.BAD_REQUEST, UnreadableException.of(e));
      return;
    }
    outcomes.count(Counter.HANDLED);
    try {
      Callable<CompletionStage<A>> code = () -> handler.code.answer(call.asker, request);
      var answer =
          call.trace == null
              ? code.call()
              : tracing.answering(call.question.type(), call.trace, code);
      var stage = answer.toCompletableFuture();
      if (!stage.isDone()) {
        // Release the request eventually, so that a handler's stage that never completes does not
        // count for ever against the limits on the number and size of unanswered requests.
        var timer = channel.schedule(RequestLimits.MAX_TIMEOUT, () -> release(call));
        stage.whenComplete((value, e) -> timer.cancel());
      }
      stage.whenComplete((value, e) -> {
        if (e == null) {
          answer(handler.type, call, value);
        } else {
          failed(call, Cause.HANDLER_FAILED, e);
        }
      });
    } catch (Exception | Error e) {
      failed(call, Cause.HANDLER_FAILED, e);
    }
  }

  private <A> void answer(RequestType<?, A> type, Call call, A value) {
    try {
      var body = TooLargeException.check(type.answer().writer().apply(value), limits.maxBytes());
      reply(call, new RequestMessage.Value(call.question.id(), body));
    } catch (TooLargeException e) {
      refuse(call, Cause.BAD_ANSWER, tooLarge("answer", e.bytes()));
    } catch (RuntimeException | Error e) {
      failed(call, Cause.BAD_ANSWER, e);
    }
  }

  private void failed(Call call, Cause cause, Throwable failure) {
    var e = failure instanceof CompletionException ? failure.getCause() : null;
    e = e == null ? failure : e;
    var type = call.question.type();
    outcomes.warn(cause + type, "Could not answer request '" + type + "' of " + call.asker, e);
    fail(call, cause, e.toString());
  }

  private void refuse(Call call, Cause cause, String text) {
    var type = call.question.type();
    outcomes.count(Counter.REFUSED);
    outcomes.warn(
        cause + type, "Refused request '" + type + "' of " + call.asker + ": " + text, null);
    fail(call, cause, text);
  }

  private void fail(Call call, Cause cause, String text) {
    reply(call, new Failure(call.question.id(), cause, text));
  }

  private void reply(Call call, RequestMessage message) {
    release(call);
    try {
      outbox.reply(call.asker, message.encode(), call.deadline);
    } catch (IllegalStateException _) {
      // This node has stopped in the meantime. The requester will record the answer as missing.
    }
  }

  /**
   * If called from a request handler, exempts that handler from the concurrency limit until its
   * nested {@code request} completes. Returns {@code request}.
   */
  <T> CompletableFuture<T> makeRoomUntil(CompletableFuture<T> request) {
    workers.makeRoomUntil(request);
    return request;
  }

  /**
   * Discards the unanswered requests after a restart, because the node dropped their tasks when it
   * stopped.
   */
  void restarted() {
    workers.reset();
    synchronized (this) {
      calls.clear();
      bytes = 0;
    }
  }

  void close() {
    workers.close();
  }
}
