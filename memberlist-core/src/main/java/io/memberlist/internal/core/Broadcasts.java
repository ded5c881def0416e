package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.broadcast.Broadcast;
import io.memberlist.broadcast.NamedBroadcast;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.internal.core.Output.SendResult;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.MessageWriter;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Queues rumours, the newest for each node name, and builds the packets that carry them: on their
 * own in gossip, and piggybacked on the messages of a probe.
 */
class Broadcasts {

  /** The application gets one part in this many of a packet that rumours would fill. */
  private static final int USER_SHARE = 4;

  /** A compound message counts its parts in one byte. */
  private static final int MAX_PARTS = 255;

  /** A compound message begins with its type and the number of its parts. */
  private static final int COMPOUND_OVERHEAD = 2;

  /** Each part of a compound message has a length field. */
  private static final int PART_OVERHEAD = 2;

  /** An encoded message about one node. {@code done} runs when it leaves the queue. */
  private record Rumour(String name, byte[] message, @Nullable Runnable done)
      implements NamedBroadcast {
    @Override
    public boolean invalidates(Broadcast other) {
      return other instanceof Rumour rumour && rumour.name.equals(name);
    }

    @Override
    public void finished() {
      if (done != null) {
        done.run();
      }
    }
  }

  private final MessageWriter writer = new MessageWriter();
  private final TransmitLimitedQueue queue;
  private final ProtocolContext context;
  private final Output output;
  private final Hooks hooks;
  private final int udpBufferSize;
  private final boolean gossipEnabled;
  private @Nullable Rumour pendingLeave;
  private int leaveTransmits;

  Broadcasts(ProtocolContext context) {
    this.context = context;
    output = context.output;
    hooks = context.hooks;
    var config = context.config;
    udpBufferSize = config.udpBufferSize();
    gossipEnabled = !config.gossipInterval().isZero() && config.gossipNodes() > 0;
    queue = new TransmitLimitedQueue(config.retransmitMult(), context.table::size);
  }

  /**
   * Queues a rumour in place of an older one about the same node. {@code done} runs when the rumour
   * has been sent often enough or is replaced.
   */
  void queue(String name, Message message, @Nullable Runnable done) {
    finishLeave(name);
    var rumour = new Rumour(name, writer.encode(message), done);
    queue.queueBroadcast(done == null ? hooks.intern(rumour) : rumour);
  }

  /** Queues this node's leave message, which goes first into every packet until it is finished. */
  void queueLeave(String name, Message message, @Nullable Runnable done) {
    drop(name);
    pendingLeave = new Rumour(name, writer.encode(message), done);
    leaveTransmits = 0;
  }

  /** Reports this node's leave as finished, but still sends it to any member that turns up. */
  void stopWaitingForLeave() {
    var pending = pendingLeave;
    if (pending != null) {
      pendingLeave = new Rumour(pending.name, pending.message, null);
      pending.finished();
    }
  }

  /** Drops the rumour about a node. */
  void drop(String name) {
    finishLeave(name);
    queue.remove(name);
  }

  private void finishLeave(String name) {
    var pending = pendingLeave;
    if (pending != null && pending.name.equals(name)) {
      pendingLeave = null;
      pending.finished();
    }
  }

  /** Sends a ping, ping-req or ack with piggybacked rumours. */
  SendResult send(NodeAddress to, String name, Message message) {
    var first = writer.encode(message);
    if (numQueued() == 0 && !hooks.mayHaveUserBroadcasts()) {
      return send(to, name, List.of(first), false, Metric.MESSAGES_SENT_PROBE);
    }
    var rumours = collectPiggyback(budget(false) - first.length - PART_OVERHEAD);
    var messages = new ArrayList<byte[]>(1 + rumours.size());
    messages.add(first);
    messages.addAll(rumours);
    return send(to, name, messages, false, Metric.MESSAGES_SENT_PROBE);
  }

  /** Sends exactly these messages, with nothing piggybacked. */
  SendResult sendWithoutPiggyback(NodeAddress to, String name, boolean crc, Message... messages) {
    var encoded = new ArrayList<byte[]>();
    for (var message : messages) {
      encoded.add(writer.encode(message));
    }
    return send(to, name, encoded, crc, Metric.MESSAGES_SENT_PROBE);
  }

  /** Sends a packet of rumours, and returns false if there are none. */
  boolean gossip(NodeAddress to, String name, boolean crc) {
    var rumours = collect(budget(crc));
    if (rumours.isEmpty()) {
      return false;
    }
    send(to, name, rumours, crc, Metric.MESSAGES_SENT_GOSSIP);
    return true;
  }

  /**
   * Gossips to a member whose address a node of another cluster may have by now. One alive message
   * would merge the two clusters, so only accusations go out at once, which a stranger ignores. The
   * rest follows when the member has answered a ping that names it.
   *
   * @return false if there are no rumours
   */
  boolean gossipAfterNameCheck(NodeAddress to, String name, boolean crc, long now) {
    var accusations = new ArrayList<byte[]>();
    var withheld = new ArrayList<byte[]>();
    for (var rumour : collect(budget(crc))) {
      boolean accusation = rumour[0] == MessageType.SUSPECT || rumour[0] == MessageType.DEAD;
      (accusation ? accusations : withheld).add(rumour);
    }
    if (!accusations.isEmpty()) {
      send(to, name, accusations, crc, Metric.MESSAGES_SENT_GOSSIP);
    }
    if (!withheld.isEmpty()) {
      int seqNo = context.acks.nextSeqNo();
      context.acks.await(
          seqNo,
          now + context.config.probeTimeout().toNanos(),
          (payload, received, then) -> send(to, name, withheld, crc, Metric.MESSAGES_SENT_GOSSIP));
      sendWithoutPiggyback(to, name, crc, context.ping(seqNo, name));
    }
    return !accusations.isEmpty() || !withheld.isEmpty();
  }

  /**
   * Whether another node may have taken the member's address. Without {@code rejoin}, this node
   * trusts every address, as Go's library does.
   */
  boolean needsNameCheck(@Nullable MemberRecord member) {
    return member != null && member.state() != NodeState.ALIVE && context.config.rejoin().enabled();
  }

  /** Returns the bytes that a packet has for the parts of a compound message. */
  private int budget(boolean crc) {
    return udpBufferSize - COMPOUND_OVERHEAD - hooks.layerOverhead(crc);
  }

  /**
   * Sends the messages, in several packets if a compound cannot hold them all, and returns the
   * result of the first.
   */
  private SendResult send(
      NodeAddress to, String name, List<byte[]> messages, boolean crc, Metric kind) {
    if (messages.size() <= MAX_PARTS) {
      return output.send(to, name, messages, crc, kind);
    }
    var result = output.send(to, name, messages.subList(0, MAX_PARTS), crc, kind);
    send(to, name, messages.subList(MAX_PARTS, messages.size()), crc, kind);
    return result;
  }

  /**
   * Collects the messages for a packet: this node's leave message, then rumours, then the
   * application's broadcasts. If the rumours would take more than three quarters, the application
   * is asked first, for one quarter.
   */
  private List<byte[]> collect(int limit) {
    var messages = new ArrayList<byte[]>();
    int free = limit - addLeave(limit, messages);
    if (free <= PART_OVERHEAD) {
      return messages;
    }
    if (rumoursFillPacket(limit)) {
      var user = userBroadcasts(Math.min(free, limit / USER_SHARE));
      messages.addAll(queue.getBroadcasts(PART_OVERHEAD, free - cost(user)));
      messages.addAll(user);
    } else {
      var rumours = queue.getBroadcasts(PART_OVERHEAD, free);
      messages.addAll(rumours);
      messages.addAll(userBroadcasts(free - cost(rumours)));
    }
    return messages;
  }

  /**
   * Collects the messages to piggyback on a ping or ack. A piggybacked leave does not count as
   * transmitted, because acks to a single member could use up its limit.
   */
  private List<byte[]> collectPiggyback(int limit) {
    int before = leaveTransmits;
    var messages = collect(limit);
    if (gossipEnabled) {
      leaveTransmits = before;
    } else {
      endOfRound();
    }
    return messages;
  }

  /** Finishes a leave only between gossip rounds, so that every target of the round gets it. */
  void endOfRound() {
    if (pendingLeave != null && leaveTransmits >= queue.transmitLimit()) {
      finishLeave(pendingLeave.name);
    }
  }

  private int addLeave(int limit, List<byte[]> messages) {
    var pending = pendingLeave;
    if (pending == null || pending.message.length + PART_OVERHEAD > limit) {
      return 0;
    }
    messages.add(pending.message);
    leaveTransmits++;
    return pending.message.length + PART_OVERHEAD;
  }

  private boolean rumoursFillPacket(int limit) {
    return hooks.mayHaveUserBroadcasts()
        && USER_SHARE * (queue.queuedBytes() + (long) PART_OVERHEAD * queue.numQueued())
            > (USER_SHARE - 1L) * limit;
  }

  private List<byte[]> userBroadcasts(int limit) {
    if (limit <= PART_OVERHEAD + 1 || !hooks.mayHaveUserBroadcasts()) {
      return List.of();
    }
    var messages = new ArrayList<byte[]>();
    for (var payload : hooks.userBroadcasts(PART_OVERHEAD + 1, limit)) {
      if (payload == null) {
        continue; // an application's mistake must not stop probing
      }
      var message = new byte[1 + payload.length];
      message[0] = MessageType.USER;
      System.arraycopy(payload, 0, message, 1, payload.length);
      messages.add(message);
    }
    return messages;
  }

  private static int cost(List<byte[]> messages) {
    int cost = 0;
    for (var message : messages) {
      cost += message.length + PART_OVERHEAD;
    }
    return cost;
  }

  /** Returns how often the queued rumours have been transmitted. */
  Protocol.RumourProgress progress() {
    int limit = queue.transmitLimit();
    int sent = Math.max(queue.mostSent(), pendingLeave == null ? 0 : leaveTransmits);
    return new Protocol.RumourProgress(Math.min(sent, limit), limit);
  }

  int numQueued() {
    return queue.numQueued() + (pendingLeave == null ? 0 : 1);
  }
}
