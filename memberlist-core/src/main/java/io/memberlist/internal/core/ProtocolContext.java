package io.memberlist.internal.core;

import io.memberlist.Config;
import io.memberlist.NodeState;
import io.memberlist.internal.log.LogEvent;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.table.PushPullChecks;
import io.memberlist.internal.timing.TimerQueue;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import java.util.random.RandomGenerator;

/** The state that all parts of the protocol share: this node's identity, table and timers. */
final class ProtocolContext {

  private static final int PATIENCE_FACTOR = 4;

  /** Limits the patience, so that an overloaded cluster still drops a member that is gone. */
  private static final long MAX_PATIENCE_NANOS = 5_000_000_000L;

  /** This node understands the protocol versions from this one to {@link #PROTOCOL_MAX}. */
  private static final byte PROTOCOL_MIN = 1;

  private static final byte PROTOCOL_MAX = 5;

  final Config config;
  final Protocol.Options options;
  final Output output;
  final Hooks hooks;
  final RandomGenerator random;
  final MemberTable table;
  final TimerQueue timers = new TimerQueue();
  final AckHandlers acks = new AckHandlers(timers);
  final HealthScore health;
  final byte[] versions;

  String localName;

  /** This node's current address. Peers learn of a change with the next alive message. */
  NodeAddress localAddress;

  /** This node's own record in the table. */
  MemberRecord localRecord;

  /** Whether this node has left and has not announced itself again. */
  boolean left;

  /** Whether peers have held a record of this name that this node had to correct. */
  boolean refuted;

  private final int protocolVersion;
  private final int bindPort;
  private int incarnation;

  /** Creates the state of a node that has not announced itself yet. */
  ProtocolContext(
      Config config,
      Protocol.Options options,
      NodeAddress address,
      Output output,
      Hooks hooks,
      RandomGenerator random) {
    this.config = config;
    this.options = options;
    this.localAddress = address;
    this.output = output;
    this.hooks = hooks;
    this.random = random;
    localName = config.name();
    protocolVersion = config.protocolVersion();
    bindPort = config.bindPort();
    table = new MemberTable(random);
    health = new HealthScore(config.awarenessMaxMultiplier(), output);
    versions =
        new byte[] {
          PROTOCOL_MIN,
          PROTOCOL_MAX,
          (byte) protocolVersion,
          (byte) config.delegateProtocolMin(),
          (byte) config.delegateProtocolMax(),
          (byte) config.delegateProtocolVersion()
        };
    localRecord = newRecord(0);
  }

  /** Gives this node another name, and a new record with it. */
  void rename(String other, long now) {
    localName = other;
    localRecord = newRecord(now);
  }

  private MemberRecord newRecord(long now) {
    var added = table.add(new NodeInfo(localName, localAddress, null, versions), now);
    table.setState(added, NodeState.ALIVE, now);
    return added;
  }

  boolean isLocal(String node) {
    return localName.equals(node);
  }

  boolean isLocal(MemberRecord other) {
    return localRecord == other;
  }

  /** Whether another node is Alive or Suspect. */
  boolean knowsOthers() {
    return table.numMembers() > (left ? 0 : 1);
  }

  /**
   * Returns this node's next incarnation, which is above {@code accused}. Incarnations are unsigned
   * and wrap.
   */
  int incarnationAbove(int accused) {
    incarnation++;
    if (Integer.compareUnsigned(accused, incarnation) >= 0) {
      incarnation = accused + 1;
    }
    return incarnation;
  }

  /** Old peers announce no port, which means the port of this node. */
  NodeAddress withPort(NodeAddress announced) {
    return PushPullChecks.withPort(announced, protocolVersion, bindPort);
  }

  /** Creates a ping from this node. */
  Ping ping(int seqNo, String target) {
    return new Ping(seqNo, target, localAddress, localName);
  }

  /**
   * Returns how much longer than usual to wait for an ack or a refutation. An overloaded node reads
   * them late, and the pings and gossip that follow a time-out would keep it overloaded.
   */
  long patience() {
    return Math.min(PATIENCE_FACTOR * hooks.overloadLateness(), MAX_PATIENCE_NANOS);
  }

  /** Whether the member may be pinged over a stream. */
  boolean mayPingByStream(NodeInfo member) {
    return !config.disableTcpPings()
        && member.answersStreamPings()
        && !streamDisabled(member.name());
  }

  private boolean streamDisabled(String name) {
    var disabled = config.disableTcpPingsForNode();
    try {
      return disabled != null && disabled.test(name);
    } catch (Exception e) {
      var text = "disableTcpPingsForNode failed: " + e;
      output.log(new LogEvent(Level.ERROR, "probe", text));
      return false;
    }
  }
}
