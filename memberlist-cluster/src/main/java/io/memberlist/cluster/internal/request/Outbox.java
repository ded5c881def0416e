package io.memberlist.cluster.internal.request;

import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import io.memberlist.channel.Channel;
import io.memberlist.cluster.request.RequestLimits;
import io.memberlist.cluster.request.Requests.Counter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds back large questions and answers until the channel has room for them, because a full
 * backlog drops its oldest messages, whichever feature has sent them.
 *
 * <ol>
 *   <li>A member may have a sixteenth of the backlog unconfirmed, and all live members together
 *       half of it. So a frozen member holds up nobody else.
 *   <li>A member confirms by answering a <i>probe</i>, which is a question without a type. A
 *       channel keeps the order, so that member then has all earlier messages.
 *   <li>A question also waits while its member has as many unanswered bytes of this node as it
 *       admits.
 *   <li>While answers wait for a member, no further handler starts for it.
 * </ol>
 *
 * <p>Nothing waits beyond the timeout of its request.
 */
final class Outbox {

  /** Messages up to this size never wait, so that probes and failures always get through. */
  private static final int SMALL_BYTES = 1024;

  private static final int MOST_BYTES_BETWEEN_PROBES = 64 * 1024;
  private static final Duration TICK = Duration.ofSeconds(1);

  /** A question, which is encoded when it leaves because it says how much time is left. */
  record Question(long id, int bytes, Consumer<Collection<String>> sendTo) {}

  private record Reply(byte[] message, long deadline) {}

  private record Call(int bytes, long deadline, Runnable start) {}

  /** What waits for one member. */
  private static final class Lane {
    final String member;
    final Window window = new Window();
    final Map<Long, Question> questions = new LinkedHashMap<>();
    final ArrayDeque<Reply> replies = new ArrayDeque<>();
    final ArrayDeque<Call> calls = new ArrayDeque<>();

    Lane(String member) {
      this.member = member;
    }

    boolean isWaiting() {
      return !questions.isEmpty() || !replies.isEmpty() || !calls.isEmpty();
    }
  }

  private final Memberlist node;
  private final Channel channel;
  private final RequestLimits limits;
  private final Outcomes outcomes;

  /** The lanes in use. The one that has sent last comes last, so that they take turns. */
  private final Map<String, Lane> lanes = new LinkedHashMap<>();

  private boolean ticking;

  Outbox(Memberlist node, Channel channel, RequestLimits limits, Outcomes outcomes) {
    this.node = node;
    this.channel = channel;
    this.limits = limits;
    this.outcomes = outcomes;
  }

  /** Sends a question to the members that have room, and later to the others. */
  void ask(Collection<String> members, Question question) {
    if (neverWaits(question.bytes)) {
      question.sendTo.accept(members);
      return;
    }
    synchronized (this) {
      boolean room = backlogHasRoom(question.bytes);
      var ready = new ArrayList<String>();
      for (var member : members) {
        var lane = lane(member);
        if (room && lane.questions.isEmpty() && takes(lane, question)) {
          ready.add(member);
        } else {
          lane.questions.put(question.id, question);
        }
      }
      send(question, ready);
    }
  }

  /** Forgets a question that the member has answered, or that nobody waits for any more. */
  synchronized void ended(String member, long id) {
    var lane = lanes.get(member);
    if (lane != null) {
      lane.questions.remove(id);
      lane.window.answered(id);
      if (!lane.questions.isEmpty()) {
        sendWhatFits();
      }
    }
  }

  /** Sends an answer or a failure, now or before the deadline. */
  void reply(String member, byte[] message, long deadline) {
    if (neverWaits(message.length)) {
      channel.send(member, message);
      return;
    }
    synchronized (this) {
      lane(member).replies.add(new Reply(message, deadline));
      sendWhatFits();
    }
  }

  /** Returns whether answers wait for the member. */
  synchronized boolean isBehind(String member) {
    var lane = lanes.get(member);
    return lane != null && !lane.replies.isEmpty();
  }

  /**
   * Puts off a call until no answer waits for its asker. Returns false if too many of that asker's
   * calls are put off.
   *
   * @param start must not block, and must lead to a call of {@link #startNextCall}
   */
  boolean putOff(String member, int bytes, long deadline, Runnable start) {
    synchronized (this) {
      var calls = lane(member).calls;
      long total = bytes + calls.stream().mapToLong(Call::bytes).sum();
      if (calls.size() >= limits.maxOpen() || total > Responder.maxWaitingBytes(limits)) {
        return false;
      }
      calls.add(new Call(bytes, deadline, start));
    }
    startNextCall(member);
    return true;
  }

  /** Starts one call that was put off, unless answers still wait for the member. */
  void startNextCall(String member) {
    Call call;
    synchronized (this) {
      var lane = lanes.get(member);
      call = lane == null || !lane.replies.isEmpty() ? null : lane.calls.poll();
    }
    if (call != null) {
      call.start.run();
    }
  }

  /** Takes a member's failure for the request of that ID, which may be the answer to a probe. */
  void confirmed(String member, long id) {
    synchronized (this) {
      var lane = lanes.get(member);
      if (lane == null || !lane.window.confirm(id)) {
        return;
      }
    }
    resume();
  }

  /** Starts afresh after a restart of the node, which has emptied the backlog. */
  synchronized void reset() {
    lanes.clear();
    ticking = false;
  }

  /** A message that is too large for the channel is given to it too, so that it refuses at once. */
  private boolean neverWaits(int bytes) {
    return bytes <= SMALL_BYTES || bytes > backlogBytes() / 4 * 3;
  }

  private int backlogBytes() {
    return node.config().channelBacklogBytes();
  }

  private Lane lane(String member) {
    if (!ticking) {
      ticking = true;
      channel.schedule(TICK, this::tick);
    }
    return lanes.computeIfAbsent(member, Lane::new);
  }

  private boolean backlogHasRoom(int bytes) {
    long used = 0;
    for (var lane : lanes.values()) {
      long unconfirmed = lane.window.unconfirmed();
      used += unconfirmed > 0 && isAlive(lane.member) ? unconfirmed : 0;
    }
    return used == 0 || used + bytes <= backlogBytes() / 2;
  }

  private boolean isAlive(String member) {
    return node.node(member).filter(each -> each.state() == NodeState.ALIVE).isPresent();
  }

  private boolean isOpen(Lane lane) {
    return lane.window.unconfirmed() < backlogBytes() / 16;
  }

  /** Leaves the size of one request free for the small questions, which are not counted. */
  private boolean takes(Lane lane, Question question) {
    long admitted = Responder.maxWaitingBytes(limits) - limits.maxBytes();
    return isOpen(lane) && lane.window.unanswered() + question.bytes <= admitted;
  }

  private void resume() {
    List<String> members;
    synchronized (this) {
      sendWhatFits();
      members = List.copyOf(lanes.keySet());
    }
    members.forEach(this::startNextCall);
  }

  private void sendWhatFits() {
    try {
      for (boolean sent = true; sent; ) {
        sent = false;
        for (var lane : List.copyOf(lanes.values())) {
          sent |= sendReply(lane);
          sent |= sendQuestion(lane);
        }
      }
    } catch (IllegalStateException _) {
      // This node has stopped in the meantime, so the answers count as missing.
    }
  }

  private boolean sendReply(Lane lane) {
    var reply = lane.replies.peek();
    if (reply == null || !isOpen(lane) || !backlogHasRoom(reply.message.length)) {
      return false;
    }
    channel.send(lane.member, lane.replies.remove().message);
    sent(lane, reply.message.length);
    return true;
  }

  private boolean sendQuestion(Lane lane) {
    var question = first(lane.questions.values());
    if (question == null || !takes(lane, question) || !backlogHasRoom(question.bytes)) {
      return false;
    }
    lane.questions.remove(question.id);
    send(question, List.of(lane.member));
    return true;
  }

  private static @Nullable Question first(Collection<Question> questions) {
    return questions.isEmpty() ? null : questions.iterator().next();
  }

  private void send(Question question, List<String> members) {
    if (!members.isEmpty()) {
      question.sendTo.accept(members);
    }
    for (var member : members) {
      var lane = lane(member);
      lane.window.asked(question.id, question.bytes);
      sent(lane, question.bytes);
    }
  }

  private void sent(Lane lane, int bytes) {
    lanes.remove(lane.member);
    lanes.put(lane.member, lane);
    if (lane.window.sent(bytes) >= Math.min(MOST_BYTES_BETWEEN_PROBES, backlogBytes() / 32)) {
      probe(lane);
    }
  }

  private void probe(Lane lane) {
    long id = channel.random().nextLong();
    channel.send(lane.member, new RequestMessage.Question(id, 0, "", new byte[0]).encode());
    lane.window.probed(id, channel.nanoTime());
  }

  /** Drops what has run out of time, and repeats probes, which a member's restart may have lost. */
  private void tick() {
    synchronized (this) {
      if (!channel.isRunning()) {
        return;
      }
      long now = channel.nanoTime();
      for (var lane : lanes.values()) {
        expire(lane, now);
        if (lane.window.unconfirmed() > 0) {
          probe(lane);
        }
      }
      lanes.values().removeIf(Outbox::isIdle);
      ticking = !lanes.isEmpty();
      if (ticking) {
        channel.schedule(TICK, this::tick);
      }
    }
    resume();
  }

  private static boolean isIdle(Lane lane) {
    return !lane.isWaiting() && lane.window.unconfirmed() == 0 && lane.window.unanswered() == 0;
  }

  private void expire(Lane lane, long now) {
    lane.window.forgetBefore(now - RequestLimits.MAX_TIMEOUT.toNanos());
    int before = lane.replies.size() + lane.calls.size();
    lane.replies.removeIf(reply -> reply.deadline < now);
    lane.calls.removeIf(call -> call.deadline < now);
    int dropped = before - lane.replies.size() - lane.calls.size();
    if (dropped > 0) {
      outcomes.count(Counter.REFUSED, dropped);
      var text =
          "Gave up %d requests of %s, which did not take its answers before its time ran out; ask"
              + " for less, or raise its %s";
      outcomes.warn(
          "slow asker", text.formatted(dropped, lane.member, outcomes.setting("timeout")), null);
    }
  }
}
