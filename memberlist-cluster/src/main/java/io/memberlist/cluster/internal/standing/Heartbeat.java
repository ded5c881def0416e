package io.memberlist.cluster.internal.standing;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.Channel;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Calls instances, answers their calls, and remembers who has answered which call.
 *
 * <p>A call carries a number for the caller's run and the caller's time, and the answer repeats
 * both. So an answer that was held up by a cut or a pause is never taken for a fresh one.
 */
final class Heartbeat {

  private static final byte CALL = 0x70;
  private static final byte KNOWN = 0x71;
  private static final byte UNKNOWN = 0x72;
  private static final byte ALARM = 0x73;
  private static final int LENGTH = 1 + 2 * Long.BYTES;

  private record Answer(long calledAt, boolean known) {}

  private final Memberlist node;
  private final Channel channel;
  private final QuorumGuard.User user;
  private final Map<String, Answer> answers = new HashMap<>();

  /** The members that cannot answer, each with the incarnation in which it refused. */
  private final Map<String, Long> mute = new HashMap<>();

  private long run;

  Heartbeat(Memberlist node, Channel channel, QuorumGuard.User user) {
    this.node = node;
    this.channel = channel;
    this.user = user;
  }

  static boolean isOwn(byte[] message) {
    return message.length > 0 && (message[0] & 0xf0) == CALL;
  }

  static boolean isAlarm(byte[] message) {
    return message[0] == ALARM;
  }

  void reset() {
    answers.clear();
    mute.clear();
    run = channel.random().nextLong();
  }

  String localName() {
    return node.config().name();
  }

  Collection<String> instances() {
    return user.instances();
  }

  /** Returns the instances that are able to answer. */
  List<String> callable() {
    return instances().stream().filter(name -> !mute.containsKey(name)).toList();
  }

  void call(Collection<String> names, long now) {
    send(names, ByteBuffer.allocate(LENGTH).put(CALL).putLong(run).putLong(now).array());
  }

  /** Makes every instance that can still be reached count for itself. */
  void alarm() {
    send(callable(), new byte[] {ALARM});
  }

  private void send(Collection<String> names, byte[] message) {
    if (!names.isEmpty()) {
      Channels.sendIfRunning(channel, names, message);
    }
  }

  void received(String sender, byte[] message) {
    if (message.length < LENGTH) {
      return;
    }
    var fields = ByteBuffer.wrap(message);
    byte type = fields.get();
    if (type == CALL) {
      message[0] = isMember(sender) && user.acknowledges(sender) ? KNOWN : UNKNOWN;
      send(List.of(sender), message);
    } else if ((type == KNOWN || type == UNKNOWN) && fields.getLong() == run && isMember(sender)) {
      answers.put(sender, new Answer(fields.getLong(), type == KNOWN));
    }
  }

  void heardFrom(String sender) {
    mute.remove(sender);
  }

  void refused(Node member) {
    mute.put(member.name(), member.incarnation());
  }

  void forgetFormerMembers() {
    answers.keySet().removeIf(name -> !isMember(name));
    mute.entrySet()
        .removeIf(
            each ->
                node.node(each.getKey()).filter(m -> m.incarnation() == each.getValue()).isEmpty());
  }

  /** Returns whether the instance knew this one when it answered a call of that time or later. */
  boolean hasConfirmed(String name, long since) {
    var answer = answers.get(name);
    return answer != null && answer.known && answer.calledAt - since >= 0;
  }

  /** Returns whether the instance has answered a call of that time or later in any way. */
  boolean hasAnswered(String name, long since) {
    var answer = answers.get(name);
    return answer != null && answer.calledAt - since >= 0;
  }

  /** Counts the local instance, those that have confirmed, and mute ones that seem alive. */
  long countPresent(long since) {
    return 1
        + instances().stream()
            .filter(
                name ->
                    mute.containsKey(name) ? is(name, NodeState.ALIVE) : hasConfirmed(name, since))
            .count();
  }

  boolean hasMute() {
    return !mute.isEmpty();
  }

  boolean is(String name, NodeState state) {
    return node.node(name).filter(member -> member.state() == state).isPresent();
  }

  private boolean isMember(String name) {
    return is(name, NodeState.ALIVE) || is(name, NodeState.SUSPECT);
  }
}
