package io.memberlist.spring.request;

import io.memberlist.Node;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answers;
import io.memberlist.spring.internal.request.NodeRequests;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends requests, which {@link ClusterRequestHandler} methods answer. The returned future completes
 * once each member that was asked has answered, has failed, or counts as missing. It never
 * completes exceptionally, and its dependent stages are allowed to block. A request is sent at
 * once, even within a transaction.
 *
 * <p>No method blocks. Each {@code ask} method throws an {@link IllegalArgumentException} if the
 * request is not declared properly or is too large, a {@link
 * java.util.concurrent.RejectedExecutionException} if too many requests are pending, and an {@link
 * IllegalStateException} if the node is not running.
 */
public final class ClusterRequests {

  private final NodeRequests node;
  private final Duration timeout;

  ClusterRequests(NodeRequests node, Duration timeout) {
    this.node = node;
    this.timeout = timeout;
  }

  /** Returns a copy with a different timeout, which must be positive and at most 60 s. */
  public ClusterRequests withTimeout(Duration timeout) {
    return new ClusterRequests(node, timeout);
  }

  /** Asks all instances of this application, this one included. */
  public <A> CompletableFuture<Answers<A>> askAll(Question<A> request) {
    return askAll(node.application(), request);
  }

  /**
   * Asks all instances of an application that are members now, whether or not they are ready.
   *
   * @param application its {@code spring.application.name}, or the {@code
   *     memberlist.discovery.service-id} that replaces it; case is ignored
   */
  public <A> CompletableFuture<Answers<A>> askAll(String application, Question<A> request) {
    return ask(node.instancesOf(application), request);
  }

  /** Asks one member, which may be the local node. */
  public <A> CompletableFuture<Answer<A>> ask(Node member, Question<A> request) {
    return ask(List.of(member.name()), request).thenApply(answers -> answers.all().get(0));
  }

  /** Asks the instance of this application to which a key is assigned. */
  public <A> CompletableFuture<Answer<A>> askOwner(String key, Question<A> request) {
    return askOwner(node.application(), key, request);
  }

  /**
   * Asks the instance of an application to which a key is assigned. Only instances that use {@link
   * io.memberlist.cluster.Ownership} own keys; asking does not make this one an owner.
   */
  public <A> CompletableFuture<Answer<A>> askOwner(
      String application, String key, Question<A> request) {
    var type = node.typeOf(request);
    return node.requests().askOwner(node.ownersOf(application), key, type, request, timeout);
  }

  private <A> CompletableFuture<Answers<A>> ask(List<String> members, Question<A> request) {
    return node.requests().ask(members, node.typeOf(request), request, timeout);
  }
}
