package io.memberlist.spring.internal.overview;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.channel.Refusal;
import io.memberlist.spring.internal.overview.Reply.Outcome;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Requests reports from other instances, and answers their requests. It uses no traffic or timers
 * while idle. A message consists of a type, a request ID and a body.
 */
final class ReportChannel implements ChannelHandler, NodeWatcher {

  static final String NAME = "memberlist.overview";

  /**
   * How long to wait for replies. The overview must answer within two seconds, so this leaves half
   * a second to spare.
   */
  static final Duration TIMEOUT = Duration.ofMillis(1500);

  static final int MAX_OPEN = 16;

  /** The message type of a request. Its body is the key whose owner is wanted, or empty. */
  private static final byte QUESTION = 1;

  private static final byte REPORT = 2;
  private static final int HEADER_BYTES = 1 + Long.BYTES;

  /** This instance's side of the exchange. */
  @FunctionalInterface
  interface Local {

    /** Returns the bytes of the report. */
    byte[] answer(String key);

    /** Called when the member list changes, even if membership events are disabled. */
    default void membersChanged() {}
  }

  private record Question(
      Set<String> members,
      Map<String, Reply> replies,
      CompletableFuture<Map<String, Reply>> result) {}

  private final Channel channel;
  private final Local local;
  private final Map<Long, Question> open = new ConcurrentHashMap<>();
  private boolean startedBefore;

  private ReportChannel(Channel channel, Local local) {
    this.channel = channel;
    this.local = local;
  }

  static ReportChannel open(Memberlist node, Local local) {
    return Channel.open(
        node,
        NAME,
        channel -> {
          var reports = new ReportChannel(channel, local);
          channel.watch(reports);
          return reports;
        });
  }

  /**
   * Returns a reply for each of the members, within {@link #TIMEOUT}.
   *
   * @throws RejectedExecutionException if too many requests are pending
   */
  synchronized CompletableFuture<Map<String, Reply>> ask(Collection<String> members, String key) {
    if (open.size() >= MAX_OPEN) {
      throw new RejectedExecutionException(
          MAX_OPEN + " questions to the other instances are open; try again in two seconds.");
    }
    var question =
        new Question(Set.copyOf(members), new ConcurrentHashMap<>(), new CompletableFuture<>());
    try {
      long id = channel.random().nextLong();
      open.put(id, question);
      var timer = channel.schedule(TIMEOUT, () -> end(question));
      var unused = question.result().whenComplete((replies, e) -> timer.cancel());
      channel.send(members, message(QUESTION, id, key.getBytes(UTF_8)));
    } catch (IllegalStateException _) {
      end(question);
    }
    return question.result();
  }

  private void end(Question question) {
    open.values().removeIf(each -> each.result().equals(question.result()));
    var replies = new HashMap<>(question.replies());
    question.members().forEach(name -> replies.putIfAbsent(name, Reply.without(Outcome.SILENT)));
    question.result().complete(replies);
  }

  private static byte[] message(byte type, long id, byte[] body) {
    return ByteBuffer.allocate(HEADER_BYTES + body.length).put(type).putLong(id).put(body).array();
  }

  private static long id(byte[] message) {
    return ByteBuffer.wrap(message).getLong(1);
  }

  @Override
  public void received(String sender, byte[] message) {
    if (message.length < HEADER_BYTES) {
      return;
    }
    var body = Arrays.copyOfRange(message, HEADER_BYTES, message.length);
    switch (message[0]) {
      case QUESTION -> answer(sender, id(message), new String(body, UTF_8));
      case REPORT -> replied(sender, id(message), () -> Reply.of(body));
      default -> {} // Ignore message types of other versions.
    }
  }

  private void answer(String asker, long id, String key) {
    var report = local.answer(key);
    try {
      channel.send(asker, message(REPORT, id, report));
    } catch (IllegalStateException _) {
      // The node has stopped, so the requester will show this instance as silent.
    }
  }

  private void replied(String member, long id, Supplier<Reply> reply) {
    var question = open.get(id);
    if (question != null && question.members().contains(member)) {
      question.replies().putIfAbsent(member, reply.get());
      if (question.replies().size() == question.members().size()) {
        end(question);
      }
    }
  }

  @Override
  public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
    for (var message : messages) {
      if (message[0] == QUESTION) {
        replied(member.name(), id(message), () -> Reply.without(Outcome.TOO_OLD));
      }
    }
  }

  /**
   * Tells the channel to assume that {@code member}, from which nothing has arrived, has sent
   * nothing. Otherwise the channel would report possible message loss when that member fails. A
   * lost request does not matter then, because nobody awaits the answer.
   */
  @Override
  public boolean maySend(Node member) {
    return false;
  }

  @Override
  public void membersChanged() {
    local.membersChanged();
  }

  /** Returns the time on the node's clock, or the epoch while the node is stopped. */
  Instant now() {
    return channel.now();
  }

  /**
   * Ends the requests left over from before a restart. If the node stopped on an error, their
   * timeouts will never fire.
   */
  @Override
  public void started() {
    if (startedBefore) {
      stopping();
    }
    startedBefore = true;
  }

  @Override
  public void stopping() {
    open.values().forEach(this::end);
  }

  void close() {
    channel.close();
    stopping();
  }
}
