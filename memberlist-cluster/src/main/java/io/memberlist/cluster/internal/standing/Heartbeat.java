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
 * Sends roll calls, which ask other instances whether they know this one. It also answers their
 * roll calls, and keeps each instance's latest answer.
 *
 * <p>A roll call carries its send time and a random ID that changes when the node restarts, and the
 * answer repeats both. So an answer delayed by a network outage or a process pause is never
 * mistaken for a fresh one.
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

  /**
   * The members that have refused a message because they do not have the channel open, and so
   * cannot answer. Each maps to its incarnation number at that time; the entry is dropped when that
   * number changes, as it may after a restart, or when the member sends a message.
   */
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

  /**
   * Returns the instances to poll: all others, except those known to be unable to answer ({@code
   * mute}) because they do not have the channel open.
   */
  List<String> callable() {
    return instances().stream().filter(name -> !mute.containsKey(name)).toList();
  }

  void call(Collection<String> names, long now) {
    send(names, ByteBuffer.allocate(LENGTH).put(CALL).putLong(run).putLong(now).array());
  }

  /** Tells the other instances to check for themselves whether they can still reach a majority. */
  void alarm() {
    send(callable(), new byte[] {ALARM});
  }

  private void send(Collection<String> names, byte[] message) {
    if (!names.isEmpty()) {
      BestEffort.sendIfRunning(channel, names, message);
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
        .removeIf(each ->
            node.node(each.getKey()).filter(m -> m.incarnation() == each.getValue()).isEmpty());
  }

  /**
   * Returns whether the named instance's latest answer confirms that it lists this instance as a
   * member, and replies to a query sent at or after {@code since}.
   */
  boolean hasConfirmed(String name, long since) {
    var answer = answers.get(name);
    return answer != null && answer.known && answer.calledAt - since >= 0;
  }

  /**
   * Returns whether the named instance has answered, with yes or no, a roll call ("do you list me
   * as a member?") sent at or after {@code since}.
   */
  boolean hasAnswered(String name, long since) {
    var answer = answers.get(name);
    return answer != null && answer.calledAt - since >= 0;
  }

  /**
   * Returns how many instances count as reachable, including the local one. A peer counts if it
   * answered yes to a "do you list me as a member?" sent at or after {@code since}. A {@code mute}
   * peer, which cannot answer because it does not have the channel open, counts if it is alive.
   */
  long countPresent(long since) {
    return 1
        + instances().stream()
            .filter(name ->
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
