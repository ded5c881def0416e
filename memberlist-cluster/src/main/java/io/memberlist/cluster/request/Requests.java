package io.memberlist.cluster.request;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.cluster.Owners;
import io.memberlist.cluster.internal.request.RequestChannel;
import io.memberlist.cluster.internal.request.RequestTracing;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Asks members and answers them. The addressees of a request are fixed when it is made. Each ends
 * as a value, a failure or missing, and the request completes with the last of them.
 *
 * <p>Whoever can reach the node's port can call its handlers, so use a key. All methods may be
 * called from any thread, and none blocks.
 */
public final class Requests implements AutoCloseable {

  /** What {@link #count} counts. */
  public enum Counter {
    /** Addressees of this node's requests that answered with a value. */
    VALUE,
    /** Addressees that answered with a failure. */
    FAILURE,
    /** Addressees that did not answer. */
    MISSING,
    /** Requests, of this node or of others, that were refused because of a limit. */
    REFUSED,
    /** Calls of this node's handlers. */
    HANDLED
  }

  private final Memberlist node;
  private final RequestLimits limits;
  private final RequestChannel channel;

  private Requests(Memberlist node, RequestLimits limits) {
    this.node = node;
    this.limits = limits;
    channel = RequestChannel.open(node, limits);
  }

  /** Opens the requests of a node, with the default limits. A node can have one at a time. */
  public static Requests open(Memberlist node) {
    return open(node, RequestLimits.DEFAULT);
  }

  /** Opens the requests of a node. Set the handlers before the node starts. */
  public static Requests open(Memberlist node, RequestLimits limits) {
    return new Requests(node, limits);
  }

  /**
   * Opens the requests of a node for a program that has its own settings for the limits.
   *
   * @param settings what refusals call {@code timeout}, {@code maxOpen}, {@code maxBytes} and
   *     {@code handlers}
   */
  public static Requests open(Memberlist node, RequestLimits limits, Map<String, String> settings) {
    var requests = open(node, limits);
    requests.channel.nameSettings(settings);
    return requests;
  }

  /**
   * Sets the handler of a type.
   *
   * @throws IllegalStateException if a type of that name has one
   */
  public <Q, A> void handle(RequestType<Q, A> type, RequestHandler<Q, A> handler) {
    handleAsync(
        type,
        (asker, request) -> CompletableFuture.completedFuture(handler.answer(asker, request)));
  }

  /** Sets a handler that answers later, and holds no thread meanwhile. */
  public <Q, A> void handleAsync(
      RequestType<Q, A> type, RequestHandler<Q, ? extends CompletionStage<A>> handler) {
    channel.handle(type, handler);
  }

  /** Asks the members that match a filter now, the local node included. */
  public <Q, A> CompletableFuture<Answers<A>> ask(
      Predicate<Node> filter, RequestType<Q, A> type, Q request) {
    var names = node.members().stream().filter(filter).map(Node::name).toList();
    return ask(names, type, request, limits.timeout());
  }

  /** Asks the member of that name, which may be the local node. */
  public <Q, A> CompletableFuture<Answer<A>> ask(String member, RequestType<Q, A> type, Q request) {
    return ask(List.of(member), type, request, limits.timeout())
        .thenApply(answers -> answers.all().getFirst());
  }

  /**
   * Asks the named members. The future never fails, and its dependent stages may block.
   *
   * @param timeout above 0, and at most {@link RequestLimits#MAX_TIMEOUT}
   * @throws IllegalArgumentException if the request is too large
   * @throws java.util.concurrent.RejectedExecutionException if too many requests are open
   * @throws IllegalStateException if the node is not running
   */
  public <Q, A> CompletableFuture<Answers<A>> ask(
      Collection<String> members, RequestType<Q, A> type, Q request, Duration timeout) {
    RequestLimits.checkTimeout(timeout);
    return channel.ask(members, type, request, timeout);
  }

  /** Asks the owner of a key, and waits for the default time. */
  public <Q, A> CompletableFuture<Answer<A>> askOwner(
      Owners owners, String key, RequestType<Q, A> type, Q request) {
    return askOwner(owners, key, type, request, limits.timeout());
  }

  /**
   * Asks the instance to which a key is assigned, as soon as the owners are known. The request is
   * not repeated if the key moves, and may arrive before that instance has taken the key over. It
   * throws like {@link #ask(Collection, RequestType, Object, Duration)}.
   */
  public <Q, A> CompletableFuture<Answer<A>> askOwner(
      Owners owners, String key, RequestType<Q, A> type, Q request, Duration timeout) {
    RequestLimits.checkTimeout(timeout);
    Objects.requireNonNull(key, "key");
    return channel
        .askOwner(owners, key, type, request, timeout)
        .thenApply(answers -> answers.all().getFirst());
  }

  /** Lets traces continue in handlers. This is for the starter, and may change in any release. */
  public void trace(RequestTracing tracing) {
    channel.trace(tracing);
  }

  /** Removes the handler of a type. This is for the starter, and may change in any release. */
  public void removeHandler(String type) {
    channel.removeHandler(type);
  }

  /** Returns a counter, which only grows. */
  public long count(Counter counter) {
    return channel.count(counter);
  }

  /** Stops answering, and ends the open requests of this node as missing. */
  @Override
  public void close() {
    channel.close();
  }
}
