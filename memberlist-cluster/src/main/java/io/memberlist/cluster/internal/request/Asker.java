package io.memberlist.cluster.internal.request;

import static io.memberlist.cluster.internal.request.OpenRequest.UNKNOWN;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.Owners;
import io.memberlist.cluster.internal.codec.TooLargeException;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answer.Failure;
import io.memberlist.cluster.request.Answer.Missing;
import io.memberlist.cluster.request.Answers;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.cluster.request.RequestType;
import io.memberlist.cluster.request.Requests.Counter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends this node's requests, and records exactly one outcome for each member asked: a value, a
 * failure or a missing answer.
 */
final class Asker {

  /**
   * How long to keep waiting for the answer of a member that has left. Such a member is still
   * shutting down, and usually answers the requests that it has received.
   */
  private static final Duration GRACE_AFTER_LEAVE = Duration.ofSeconds(1);

  private static final int COMPLETION_WORKERS = 16;

  private final Memberlist node;
  private final Channel channel;
  private final RequestLimits limits;
  private final Outcomes outcomes;
  private final Outbox outbox;
  private final Workers completions;
  private final Map<Long, OpenRequest<?>> open = new LinkedHashMap<>();
  private boolean stopping;
  volatile RequestTracing tracing = RequestTracing.NONE;

  Asker(Memberlist node, Channel channel, RequestLimits limits, Outcomes outcomes, Outbox outbox) {
    this.outbox = outbox;
    this.node = node;
    this.channel = channel;
    this.limits = limits;
    this.outcomes = outcomes;
    completions = new Workers(node, channel.name() + ".completion", COMPLETION_WORKERS);
  }

  <Q, A> CompletableFuture<Answers<A>> ask(
      Collection<String> members, RequestType<Q, A> type, Q question, Duration timeout) {
    var body = write(type, question);
    var request = new OpenRequest<>(nextId(), type, members, timeout);
    if (members.isEmpty()) {
      return CompletableFuture.completedFuture(request.read());
    }
    register(request);
    try {
      request.trace = tracing.asking(type.name(), request.result);
      send(request, body, timeout);
    } catch (RuntimeException e) {
      remove(request);
      request.result.completeExceptionally(e); // Ends any span that tracing.asking() began.
      throw e;
    }
    startTimer(request);
    completions.makeRoomUntil(request.result);
    return request.result;
  }

  /**
   * Sends a request to the member that owns {@code key}, once {@code owners} knows which member
   * that is. The wait for {@code owners} counts towards {@code timeout}.
   */
  <Q, A> CompletableFuture<Answers<A>> askOwner(
      Owners owners, String key, RequestType<Q, A> type, Q question, Duration timeout) {
    var body = write(type, question);
    var request = new OpenRequest<>(nextId(), type, List.of(UNKNOWN), timeout);
    var known = owners.whenKnown();
    long start = channel.nanoTime();
    register(request);
    startTimer(request);
    try {
      request.trace = tracing.asking(type.name(), request.result);
    } catch (RuntimeException e) {
      remove(request);
      request.result.completeExceptionally(e); // Ends any span that tracing.asking() began.
      throw e;
    }
    known.thenRun(() -> {
      var owner = owners.ownerOf(key).map(Node::name).orElse(null);
      if (owner == null) {
        end(request, new Missing<>(UNKNOWN, Missing.Cause.NO_OWNER));
      } else if (request.address(owner)) {
        try {
          send(request, body, timeout.minusNanos(channel.nanoTime() - start));
        } catch (IllegalArgumentException e) {
          // The request is larger than the node's buffer for outgoing messages.
          end(request, new Failure<>(owner, Failure.Cause.BAD_REQUEST, e.toString()));
        }
      }
    });
    completions.makeRoomUntil(request.result);
    return request.result;
  }

  private long nextId() {
    return channel.random().nextLong();
  }

  private <Q> byte[] write(RequestType<Q, ?> type, Q question) {
    try {
      return TooLargeException.check(type.request().writer().apply(question), limits.maxBytes());
    } catch (TooLargeException e) {
      var text = "request '%s' has %d bytes; send less, or raise %s from %d bytes";
      var setting = outcomes.setting("maxBytes");
      throw new IllegalArgumentException(
          refuse(text.formatted(type.name(), e.bytes(), setting, limits.maxBytes())));
    }
  }

  private void send(OpenRequest<?> request, byte[] body, Duration timeLeft) {
    var listed = new ArrayList<String>();
    var gone = new ArrayList<String>();
    request.awaited().forEach(name -> (isListed(state(name)) ? listed : gone).add(name));
    long deadline = channel.nanoTime() + timeLeft.toNanos();
    outbox.ask(
        listed,
        new Outbox.Question(
            request.id,
            RequestMessage.Question.size(request.type.name(), body),
            members -> transmit(request, body, members, deadline)));
    if (request.awaited().isEmpty()) {
      // It has timed out or was stopped on another thread, possibly before it was queued.
      listed.forEach(name -> outbox.ended(name, request.id));
    }
    gone.forEach(name -> end(request, new Missing<>(name, Missing.Cause.GONE)));
  }

  private void transmit(
      OpenRequest<?> request, byte[] body, Collection<String> members, long deadline) {
    int millis = (int) TimeUnit.NANOSECONDS.toMillis(deadline - channel.nanoTime());
    if (request.trace.length > 0) {
      channel.send(members, new RequestMessage.Trace(request.id, request.trace).encode());
    }
    channel.send(
        members,
        new RequestMessage.Question(request.id, millis, request.type.name(), body).encode());
  }

  private void register(OpenRequest<?> request) {
    synchronized (this) {
      if (stopping) {
        throw new IllegalStateException("the node is stopping, so it cannot ask");
      }
      if (open.size() < limits.maxOpen()) {
        open.put(request.id, request);
        return;
      }
    }
    var text = "request '%s' is refused because %d are open; ask less often, or raise %s";
    throw new RejectedExecutionException(
        refuse(text.formatted(request.type.name(), limits.maxOpen(), outcomes.setting("maxOpen"))));
  }

  private String refuse(String text) {
    outcomes.count(Counter.REFUSED);
    outcomes.warn("own request refused", "Not asking: " + text, null);
    return text;
  }

  private void startTimer(OpenRequest<?> request) {
    var timer = channel.schedule(request.timeout, () -> timedOut(request));
    request.timer = timer;
    if (request.result.isDone()) {
      // Another thread has completed the request, possibly before the timer was set.
      timer.cancel();
    } else if (!channel.isRunning()) {
      abandon(request); // The node has failed meanwhile, and runs no timer.
    }
  }

  private NodeState state(String member) {
    return node.node(member).map(Node::state).orElse(NodeState.DEAD);
  }

  private static boolean isListed(NodeState state) {
    return state == NodeState.ALIVE || state == NodeState.SUSPECT;
  }

  /** Records an answer, unless the request has ended or is not waiting for that member. */
  void answered(long id, Answer<byte[]> answer) {
    var request = find(id);
    if (request == null) {
      return;
    }
    if (answer instanceof Answer.Value<byte[]> value && value.value().length > limits.maxBytes()) {
      var text = "the answer has %d bytes; answer less, or raise the asker's %s from %d bytes";
      text = text.formatted(value.value().length, outcomes.setting("maxBytes"), limits.maxBytes());
      outcomes.count(Counter.REFUSED);
      outcomes.warn(
          "answer refused", "Refused an answer of " + answer.member() + ": " + text, null);
      end(request, new Failure<>(answer.member(), Failure.Cause.BAD_ANSWER, text));
    } else {
      end(request, answer);
    }
  }

  void membersChanged() {
    for (var request : snapshot()) {
      for (var member : request.awaited()) {
        Runnable endIfGone =
            () -> {
              if (!member.equals(UNKNOWN) && !isListed(state(member))) {
                end(request, new Missing<>(member, Missing.Cause.GONE));
              }
            };
        if (state(member) == NodeState.LEFT) {
          channel.schedule(GRACE_AFTER_LEAVE, endIfGone);
        } else {
          endIfGone.run();
        }
      }
    }
  }

  /**
   * Completes a request at its time-out, without waiting for a free worker. This includes a request
   * that has all its answers but whose completion is still queued.
   */
  private void timedOut(OpenRequest<?> request) {
    request.giveUp(Missing.Cause.TIMED_OUT).forEach(name -> outbox.ended(name, request.id));
    completions.executeAtOnce(() -> complete(request));
  }

  private void end(OpenRequest<?> request, Answer<byte[]> answer) {
    outbox.ended(answer.member(), request.id);
    if (request.add(answer)) {
      completions.execute(() -> complete(request));
    }
  }

  /**
   * Completes the request's future, at most once. A request counts against {@code limits.maxOpen()}
   * until it is removed here, so that requests waiting for completion cannot pile up without bound.
   */
  private <A> void complete(OpenRequest<A> request) {
    if (!remove(request)) {
      return;
    }
    var timer = request.timer;
    if (timer != null) {
      timer.cancel();
    }
    var answers = request.read();
    for (var answer : answers.all()) {
      outcomes.count(
          answer instanceof Answer.Value
              ? Counter.VALUE
              : answer instanceof Failure ? Counter.FAILURE : Counter.MISSING);
    }
    warnOfMissing(request, answers);
    request.result.complete(answers);
  }

  private void warnOfMissing(OpenRequest<?> request, Answers<?> answers) {
    for (var answer : answers.all()) {
      if (answer instanceof Missing<?> first) {
        var name = request.type.name();
        var who = first.member().equals(UNKNOWN) ? "the owner of its key" : first.member();
        var why =
            first.cause() == Missing.Cause.TIMED_OUT
                ? "%d ms have passed; see %s"
                    .formatted(request.timeout.toMillis(), outcomes.setting("timeout"))
                : first.cause();
        var text = "Request '%s' lacks %d of %d answers, among them that of %s: %s";
        outcomes.warn(
            "missing " + name,
            text.formatted(name, answers.missing().size(), answers.all().size(), who, why),
            null);
        return;
      }
    }
  }

  /**
   * Accepts requests again, and schedules the timers and completions of those that are open. A node
   * that was killed in a simulation has dropped them without a word.
   */
  void restarted() {
    synchronized (this) {
      stopping = false;
    }
    completions.reset();
    for (var request : snapshot()) {
      if (request.awaited().isEmpty()) {
        completions.execute(() -> complete(request));
      } else {
        startTimer(request);
      }
    }
  }

  /** Refuses further requests, and completes the open ones. */
  void stop() {
    synchronized (this) {
      stopping = true;
    }
    abandonAll();
  }

  /**
   * Completes the open requests without waiting for further answers. This happens on the calling
   * thread, because a task handed to a worker of a stopping node might never run.
   */
  void abandonAll() {
    snapshot().forEach(this::abandon);
  }

  private void abandon(OpenRequest<?> request) {
    request.giveUp(Missing.Cause.STOPPED).forEach(name -> outbox.ended(name, request.id));
    complete(request);
  }

  void close() {
    stop();
    completions.close();
  }

  private synchronized @Nullable OpenRequest<?> find(long id) {
    return open.get(id);
  }

  private synchronized boolean remove(OpenRequest<?> request) {
    return open.remove(request.id, request);
  }

  private synchronized List<OpenRequest<?>> snapshot() {
    return List.copyOf(open.values());
  }
}
