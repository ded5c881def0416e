package io.memberlist.spring.request;

import io.memberlist.Node;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answers;
import java.time.Duration;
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
public abstract class ClusterRequests {

  /** The starter provides the bean. */
  protected ClusterRequests() {}

  /** Returns a copy with a different timeout, which must be positive and at most 60 s. */
  public abstract ClusterRequests withTimeout(Duration timeout);

  /** Asks all instances of this application, this one included. */
  public abstract <A> CompletableFuture<Answers<A>> askAll(Question<A> request);

  /**
   * Asks all instances of an application that are members now, whether or not they are ready.
   *
   * @param application its {@code spring.application.name}, or the {@code
   *     memberlist.discovery.service-id} that replaces it; case is ignored
   */
  public abstract <A> CompletableFuture<Answers<A>> askAll(String application, Question<A> request);

  /** Asks one member, which may be the local node. */
  public abstract <A> CompletableFuture<Answer<A>> ask(Node member, Question<A> request);

  /** Asks the instance of this application to which a key is assigned. */
  public abstract <A> CompletableFuture<Answer<A>> askOwner(String key, Question<A> request);

  /**
   * Asks the instance of an application to which a key is assigned. Only instances that use {@link
   * io.memberlist.cluster.Ownership} own keys; asking does not make this one an owner.
   */
  public abstract <A> CompletableFuture<Answer<A>> askOwner(
      String application, String key, Question<A> request);
}
