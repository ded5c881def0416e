package io.memberlist.simulator.channel;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.Refusal;
import io.memberlist.internal.core.MemberEvent;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.NodeObserver;
import io.memberlist.simulator.node.SimNode;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Knows every message of one channel, and fails the run as soon as the channel's promise is broken.
 *
 * <p>A node is owed every message for it that is sent after its start. It must get them once and in
 * order. If one is missing, a gap must be reported in its place, and after it was sent: a cache
 * that is cleared earlier would stay stale. Each start of a node counts as a sender of its own.
 */
final class Ledger implements NodeObserver {

  static final int MIN_BYTES = Integer.BYTES;

  /** A sender knows the start of a receiver only to within the travel time of a packet. */
  private static final Duration REPLAY_TOLERANCE = Duration.ofSeconds(3);

  /** How long a sender takes to ask others for help with a member that does not answer. */
  private static final Duration INTRODUCTION_TIME = Duration.ofSeconds(2);

  /** One run of a node, from a start to its end. */
  private static final class Life {
    final SimNode machine;
    final long startedAt;
    final List<Sent> sent = new ArrayList<>();
    final Map<Life, Progress> progress = new HashMap<>();
    final Map<String, Moment> lastGapByName = new HashMap<>();
    final Map<String, Long> lastEventByName = new HashMap<>();
    final Map<String, Long> lastVerdictByName = new HashMap<>();
    boolean crashed;
    boolean ended;
    long endedAt;
    long stalledAt;

    Life(SimNode machine, long startedAt) {
      this.machine = machine;
      this.startedAt = startedAt;
    }
  }

  /**
   * A message.
   *
   * @param index its place among those of the sender's life
   * @param listed the machines that the sender listed as members
   * @param listedBy the machines that listed the sender
   */
  private record Sent(
      int id,
      Life sender,
      int index,
      Moment at,
      int size,
      Predicate<SimNode> to,
      BitSet listed,
      BitSet listedBy,
      BitSet receivedBy) {}

  /** A time, with a number that orders what happens at the same time. */
  private record Moment(long nanos, long order) {}

  private record Progress(int index, Moment at) {}

  /** A message that was passed over without a gap. It is lost, or comes late in the wrong order. */
  private record Skipped(Life receiver, Sent sent) {}

  private final SimCluster cluster;
  private final String channel;
  private final boolean anyMemberMaySend;
  private final List<Sent> messages = new ArrayList<>();
  private final List<Life> lives = new ArrayList<>();
  private final Map<SimNode, Life> current = new HashMap<>();
  private final List<Gap> gaps = new ArrayList<>();
  private final List<Skipped> skipped = new ArrayList<>();
  private long moments;
  private long deliveries;

  /**
   * Creates a ledger for a cluster whose nodes have not been started.
   *
   * @param anyMemberMaySend whether its handlers ask for a gap at every failure; without that, they
   *     depend on links and witnesses
   */
  Ledger(SimCluster cluster, String channel, boolean anyMemberMaySend) {
    this.anyMemberMaySend = anyMemberMaySend;
    this.cluster = cluster;
    this.channel = channel;
    cluster.observe(this);
  }

  @Override
  public void action(long now, SimNode node, String what) {
    if (what.equals("start")) {
      var life = new Life(node, now);
      lives.add(life);
      current.put(node, life);
    } else if (what.equals("kill") || what.equals("powerOff")) {
      current.get(node).ended = true;
      current.get(node).endedAt = now;
    } else if (what.equals("resume") || what.equals("unblock")) {
      current.get(node).stalledAt = now;
    }
  }

  @Override
  public void event(long now, SimNode node, MemberEvent event) {
    if (event instanceof MemberEvent.Change change) {
      var life = current.get(node);
      life.lastEventByName.put(change.node().name(), now);
      if (change.node().state() == NodeState.DEAD) {
        life.lastVerdictByName.put(change.node().name(), now);
      }
    }
  }

  /** Tells the end of a process by a fault from that of one which has stopped by itself. */
  void crashed(SimNode machine) {
    current.get(machine).crashed = true;
  }

  @Override
  public void log(long now, SimNode node, LogEvent line) {
    if (line.text().startsWith("Unexpected error")) {
      fail(node + " logged " + line);
    }
  }

  private Moment now() {
    return new Moment(cluster.clock().now(), ++moments);
  }

  /** Returns a new message, which the caller must send at once. */
  byte[] message(SimNode from, Predicate<SimNode> to, int size) {
    var life = current.get(from);
    var listed = new BitSet();
    cluster.nodes().forEach(node -> listed.set(node.number(), isListed(from, node)));
    var listedBy = new BitSet();
    cluster.running().forEach(node -> listedBy.set(node.number(), isListed(node, from)));
    int index = life.sent.size();
    var sent =
        new Sent(messages.size(), life, index, now(), size, to, listed, listedBy, new BitSet());
    messages.add(sent);
    life.sent.add(sent);
    return bytes(sent);
  }

  private static boolean isListed(SimNode by, SimNode node) {
    return by.sees(node) == NodeState.ALIVE;
  }

  private static byte[] bytes(Sent sent) {
    var bytes = ByteBuffer.allocate(sent.size).putInt(sent.id).array();
    for (int i = MIN_BYTES; i < bytes.length; i++) {
      bytes[i] = (byte) (sent.id + i + (i >> 8));
    }
    return bytes;
  }

  ChannelHandler handler(SimNode machine) {
    return new ChannelHandler() {
      @Override
      public void received(String sender, byte[] message) {
        int id = message.length < MIN_BYTES ? -1 : ByteBuffer.wrap(message).getInt();
        var sent = id >= 0 && id < messages.size() ? messages.get(id) : null;
        if (sent == null
            || !Arrays.equals(message, bytes(sent))
            || !sent.sender.machine.name().equals(sender)
            || !sent.to.test(machine)) {
          fail(
              machine + " got " + message.length + " bytes that " + sender + " had not sent to it");
        } else {
          check(current.get(machine), sent);
        }
      }

      @Override
      public void missed(Gap gap) {
        gaps.add(gap);
        if (gap.cause() != Gap.Cause.RESTARTED) { // That one is about what this life is not owed.
          current.get(machine).lastGapByName.put(gap.sender(), now());
        }
      }

      @Override
      public boolean maySend(Node member) {
        return anyMemberMaySend;
      }

      @Override
      public void refused(Node member, Refusal reason, Iterable<byte[]> refused) {
        fail(member.name() + " has the channel open, but " + machine + " was told " + reason);
      }
    };
  }

  private void check(Life receiver, Sent sent) {
    deliveries++;
    var progress = receiver.progress.get(sent.sender);
    if (sent.receivedBy.get(receiver.machine.number())) {
      fail("duplicate: " + describe(receiver, sent));
    } else if (progress != null && sent.index < progress.index) {
      var newer = sent.sender.sent.get(progress.index);
      fail("wrong order: " + describe(receiver, sent) + " came after " + describe(receiver, newer));
    } else if (receiver.startedAt - sent.at.nanos > REPLAY_TOLERANCE.toNanos()) {
      fail("replay: " + describe(receiver, sent));
    }
    sent.receivedBy.set(receiver.machine.number());
    var missing = newestMissing(receiver, sent.sender, sent.index);
    if (missing != null && !isReported(receiver, missing, true)) {
      skipped.add(new Skipped(receiver, missing));
    }
    receiver.progress.put(sent.sender, new Progress(sent.index, now()));
  }

  /** Returns the newest message before the index that is owed and has not come, or null. */
  private static Sent newestMissing(Life receiver, Life sender, int before) {
    var progress = receiver.progress.get(sender);
    for (int i = before - 1; i > (progress == null ? -1 : progress.index); i--) {
      var sent = sender.sent.get(i);
      if (sent.at.nanos <= receiver.startedAt) {
        return null;
      }
      if (sent.to.test(receiver.machine)) {
        return sent;
      }
    }
    return null;
  }

  private static boolean isReported(Life receiver, Sent missing, boolean afterSending) {
    var gap = receiver.lastGapByName.get(missing.sender.machine.name());
    var progress = receiver.progress.get(missing.sender);
    return gap != null
        && (progress == null || gap.order > progress.at.order)
        && (!afterSending || gap.order > missing.at.order);
  }

  /**
   * Checks that nothing is missing without a report, when the cluster has come to rest.
   *
   * <p>A sender that has ended takes with it what it had not delivered. A receiver that expects any
   * member to send must be told if the two listed each other when the message was sent, unless the
   * sender crashed unseen. Any other can know if it has heard from the sender, and its member list
   * has shown some change of that name since, or if it has a witness. It may have been told before
   * the last messages, when the sender fell silent. Without faults, the sender must have reached
   * all whom it listed.
   */
  void checkAtEnd(boolean faultless) {
    skipped.forEach(each -> fail("silent loss: " + describe(each.receiver, each.sent)));
    for (var receiver : lives) {
      for (var sender : receiver.ended ? List.<Life>of() : lives) {
        var missing = newestMissing(receiver, sender, sender.sent.size());
        if (missing == null || isReported(receiver, missing, !sender.ended)) {
          continue;
        }
        boolean known = faultless && missing.listed.get(receiver.machine.number());
        boolean noticed =
            receiver.progress.containsKey(sender)
                && receiver.lastEventByName.getOrDefault(sender.machine.name(), 0L)
                    >= sender.endedAt;
        int number = receiver.machine.number();
        boolean members =
            anyMemberMaySend
                && missing.listed.get(number)
                && missing.listedBy.get(number)
                && !crashedUnseen(receiver, sender);
        if (!sender.ended || known || noticed || members || hasWitness(receiver, sender)) {
          fail("silent loss at the end: " + describe(receiver, missing));
        }
      }
    }
    cluster.run(Duration.ofSeconds(1)); // The clock throws a failure after its next event.
  }

  /** Checks that each running node has every message since its start, whoever knew of it. */
  void checkNothingIsMissing() {
    for (var receiver : lives) {
      for (var sender : receiver.ended ? List.<Life>of() : lives) {
        var missing = newestMissing(receiver, sender, sender.sent.size());
        if (missing != null) {
          fail("loss: " + describe(receiver, missing));
        }
      }
    }
    checkAtEnd(true);
  }

  /**
   * Returns whether a sender crashed right after its first message for a receiver, and a leave or a
   * restart kept the receiver from declaring it dead. The manual names this limit.
   */
  private static boolean crashedUnseen(Life receiver, Life sender) {
    return sender.crashed
        && !receiver.progress.containsKey(sender)
        && receiver.lastVerdictByName.getOrDefault(sender.machine.name(), 0L) < sender.endedAt
        && sender.sent.stream()
            .filter(sent -> sent.at.nanos > receiver.startedAt && sent.to.test(receiver.machine))
            .allMatch(sent -> sent.at.nanos > sender.endedAt - INTRODUCTION_TIME.toNanos());
  }

  /** Returns whether a sender that never reached a receiver could leave word with a member. */
  private boolean hasWitness(Life receiver, Life sender) {
    return !receiver.progress.containsKey(sender)
        && sender.sent.stream()
            .filter(sent -> sent.at.nanos > receiver.startedAt && sent.to.test(receiver.machine))
            .filter(sent -> sent.listed.get(receiver.machine.number()))
            .anyMatch(sent -> lives.stream().anyMatch(life -> isWitness(life, sent)));
  }

  /** A witness runs without a pause from a message to the end, and hears the sender well after. */
  private static boolean isWitness(Life life, Sent sent) {
    var progress = life.progress.get(sent.sender);
    return !life.ended
        && Math.max(life.startedAt, life.stalledAt) < sent.at.nanos
        && progress != null
        && sent.sender.sent.get(progress.index).at.nanos
            > sent.at.nanos + INTRODUCTION_TIME.toNanos();
  }

  long deliveries() {
    return deliveries;
  }

  /** Returns the gaps that were reported to any node. */
  List<Gap> gaps() {
    return gaps;
  }

  private String describe(Life receiver, Sent sent) {
    return "message %d of %d bytes, from %s at %.4f s, for %s"
        .formatted(
            sent.id, sent.size, describe(sent.sender), sent.at.nanos / 1e9, describe(receiver));
  }

  private static String describe(Life life) {
    return "%s (started at %.4f s%s)"
        .formatted(life.machine.name(), life.startedAt / 1e9, life.ended ? ", ended" : "");
  }

  /** Goes through the clock, because a channel swallows what its handler throws. */
  private void fail(String what) {
    cluster.clock().fail(cluster.failure("channel " + channel + ": " + what));
  }
}
