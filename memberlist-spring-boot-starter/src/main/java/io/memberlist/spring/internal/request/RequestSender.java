package io.memberlist.spring.internal.request;

import io.memberlist.Node;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answers;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends the application's requests with one timeout. */
final class RequestSender extends ClusterRequests {

  private final NodeRequests node;
  private final Duration timeout;

  RequestSender(NodeRequests node, Duration timeout) {
    this.node = node;
    this.timeout = timeout;
  }

  @Override
  public ClusterRequests withTimeout(Duration timeout) {
    return new RequestSender(node, timeout);
  }

  @Override
  public <A> CompletableFuture<Answers<A>> askAll(Question<A> request) {
    return askAll(node.application(), request);
  }

  @Override
  public <A> CompletableFuture<Answers<A>> askAll(String application, Question<A> request) {
    return ask(node.instancesOf(application), request);
  }

  @Override
  public <A> CompletableFuture<Answer<A>> ask(Node member, Question<A> request) {
    return ask(List.of(member.name()), request).thenApply(answers -> answers.all().getFirst());
  }

  @Override
  public <A> CompletableFuture<Answer<A>> askOwner(String key, Question<A> request) {
    return askOwner(node.application(), key, request);
  }

  @Override
  public <A> CompletableFuture<Answer<A>> askOwner(
      String application, String key, Question<A> request) {
    var type = node.typeOf(request);
    return node.requests().askOwner(node.ownersOf(application), key, type, request, timeout);
  }

  private <A> CompletableFuture<Answers<A>> ask(List<String> members, Question<A> request) {
    return node.requests().ask(members, node.typeOf(request), request, timeout);
  }
}
