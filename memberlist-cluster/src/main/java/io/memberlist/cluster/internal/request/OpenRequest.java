package io.memberlist.cluster.internal.request;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.codec.UnreadableException;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answer.Failure;
import io.memberlist.cluster.request.Answer.Missing;
import io.memberlist.cluster.request.Answers;
import io.memberlist.cluster.request.RequestType;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A request of this node, with the answers that it has so far. */
final class OpenRequest<A> {

  /**
   * Stands in for the recipient's name while a request is addressed to the owner of a key, and that
   * owner is not known yet. No member has this name.
   */
  static final String UNKNOWN = "";

  final long id;
  final RequestType<?, A> type;
  final Duration timeout;
  final CompletableFuture<Answers<A>> result = new CompletableFuture<>();
  volatile Channel.@Nullable Timer timer;
  volatile byte[] trace = {};
  private final Set<String> awaited;
  private final Map<String, Answer<byte[]>> answers = new TreeMap<>();

  OpenRequest(long id, RequestType<?, A> type, Collection<String> members, Duration timeout) {
    this.id = id;
    this.type = type;
    this.timeout = timeout;
    awaited = new TreeSet<>(members);
  }

  synchronized List<String> awaited() {
    return List.copyOf(awaited);
  }

  /**
   * Replaces the {@link #UNKNOWN} placeholder with the member to ask. Returns false if the request
   * has already ended.
   */
  synchronized boolean address(String member) {
    return awaited.remove(UNKNOWN) && awaited.add(member);
  }

  /**
   * Records an answer if its member is still awaited, and returns whether it was the last
   * outstanding answer.
   */
  synchronized boolean add(Answer<byte[]> answer) {
    if (!awaited.remove(answer.member())) {
      return false;
    }
    answers.put(answer.member(), answer);
    return awaited.isEmpty();
  }

  /** Records a missing answer for every member that has not answered, and returns those. */
  synchronized List<String> giveUp(Missing.Cause cause) {
    var members = awaited();
    members.forEach(member -> add(new Missing<>(member, cause)));
    return members;
  }

  /** Returns the answers, with their values decoded by the application's codec. */
  Answers<A> read() {
    List<Answer<byte[]>> raw;
    synchronized (this) {
      raw = List.copyOf(answers.values());
    }
    return new Answers<>(raw.stream().map(this::read).toList());
  }

  private Answer<A> read(Answer<byte[]> answer) {
    if (answer instanceof Missing<byte[]> missing) {
      return new Missing<>(answer.member(), missing.cause());
    }
    if (answer instanceof Failure<byte[]> failure) {
      return new Failure<>(answer.member(), failure.cause(), failure.message());
    }
    try {
      var bytes = ((Answer.Value<byte[]>) answer).value();
      return new Answer.Value<>(answer.member(), type.answer().reader().apply(bytes));
    } catch (RuntimeException | Error e) {
      var text = "unreadable answer: " + UnreadableException.of(e).getMessage();
      return new Failure<>(answer.member(), Failure.Cause.BAD_ANSWER, text);
    }
  }
}
