package io.memberlist.cluster.internal.request;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.channel.Refusal;
import io.memberlist.cluster.Owners;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answer.Failure;
import io.memberlist.cluster.request.Answers;
import io.memberlist.cluster.request.RequestHandler;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.cluster.request.RequestType;
import io.memberlist.cluster.request.Requests.Counter;
import io.memberlist.internal.FailureWatcher;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Handles the request channel: passes incoming requests to the {@link Responder}, and incoming
 * answers to the {@link Asker}.
 */
public final class RequestChannel implements ChannelHandler, NodeWatcher, FailureWatcher {

  private final Channel channel;
  private final Outcomes outcomes;
  private final Outbox outbox;
  private final Asker asker;
  private final Responder responder;
  private boolean startedBefore;

  private RequestChannel(Memberlist node, Channel channel, RequestLimits limits) {
    this.channel = channel;
    outcomes = new Outcomes(channel);
    outbox = new Outbox(node, channel, limits, outcomes);
    asker = new Asker(node, channel, limits, outcomes, outbox);
    responder = new Responder(node, channel, limits, outcomes, outbox);
  }

  public static RequestChannel open(Memberlist node, RequestLimits limits) {
    return open(node, "memberlist.requests", limits);
  }

  /**
   * Opens a request channel with the given name. It has its own handlers, which requests on the
   * application's default channel cannot reach.
   */
  public static RequestChannel open(Memberlist node, String name, RequestLimits limits) {
    return Channel.open(node, name, channel -> on(node, channel, limits));
  }

  private static RequestChannel on(Memberlist node, Channel channel, RequestLimits limits) {
    var requests = new RequestChannel(node, channel, limits);
    channel.watch(requests);
    return requests;
  }

  @Override
  public void received(String sender, byte[] bytes) {
    switch (RequestMessage.decode(bytes)) {
      case RequestMessage.Question question -> responder.asked(sender, question);
      case RequestMessage.Trace trace -> responder.traced(trace);
      case RequestMessage.Value value ->
          asker.answered(value.id(), new Answer.Value<>(sender, value.body()));
      case RequestMessage.Failure failure -> {
        outbox.confirmed(sender, failure.id());
        asker.answered(failure.id(), new Failure<>(sender, failure.cause(), failure.text()));
      }
      case null ->
          outcomes.warn("malformed", "Ignored a malformed request or answer from " + sender, null);
    }
  }

  /**
   * Returns false, so that the channel reports no possible message loss when a member fails before
   * any message from it has arrived. If a request from that member was lost, nobody is waiting for
   * the answer any more.
   */
  @Override
  public boolean maySend(Node member) {
    return false;
  }

  @Override
  public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
    messages.forEach(message -> refused(member.name(), message));
  }

  private void refused(String member, byte[] bytes) {
    if (RequestMessage.decode(bytes) instanceof RequestMessage.Question question) {
      var text = "this member takes no requests";
      outbox.confirmed(member, question.id());
      asker.answered(question.id(), new Failure<>(member, Failure.Cause.NO_HANDLER, text));
    }
  }

  public <Q, A> void handle(
      RequestType<Q, A> type, RequestHandler<Q, ? extends CompletionStage<A>> handler) {
    responder.handle(type, handler);
  }

  public void removeHandler(String type) {
    responder.removeHandler(type);
  }

  public void trace(RequestTracing tracing) {
    asker.tracing = tracing;
    responder.tracing = tracing;
  }

  public void nameSettings(Map<String, String> settings) {
    outcomes.nameSettings(settings);
  }

  public <Q, A> CompletableFuture<Answers<A>> askOwner(
      Owners owners, String key, RequestType<Q, A> type, Q request, Duration timeout) {
    return responder.makeRoomUntil(asker.askOwner(owners, key, type, request, timeout));
  }

  public <Q, A> CompletableFuture<Answers<A>> ask(
      Collection<String> members, RequestType<Q, A> type, Q request, Duration timeout) {
    return responder.makeRoomUntil(asker.ask(members, type, request, timeout));
  }

  /** Returns the channel, for its clock and timers. */
  public Channel channel() {
    return channel;
  }

  public long count(Counter counter) {
    return outcomes.get(counter);
  }

  @Override
  public void started() {
    if (startedBefore) {
      outbox.reset();
      responder.restarted();
      asker.restarted();
    }
    startedBefore = true;
  }

  @Override
  public void membersChanged() {
    asker.membersChanged();
  }

  @Override
  public void stopping() {
    asker.stop();
  }

  @Override
  public void failed() {
    asker.abandonAll();
  }

  public void close() {
    channel.close();
    asker.close();
    responder.close();
    outbox.reset();
  }
}
