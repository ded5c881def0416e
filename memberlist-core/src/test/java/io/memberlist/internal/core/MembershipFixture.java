package io.memberlist.internal.core;

import io.memberlist.Config;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.table.MemberRecord;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.timing.TimerQueue;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.internal.wire.RemoteState;
import io.memberlist.internal.wire.Suspect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One node's {@link Membership} in virtual time, with everything around it recorded. The own node
 * is {@code me}.
 */
final class MembershipFixture {

  static final byte[] VERSIONS = {1, 5, 2, 0, 0, 0};
  static final NodeAddress OWN_ADDRESS = address("10.0.0.1", 7946);
  static final NodeAddress SOMEWHERE = address("10.0.0.99", 7946);

  final RecordingOutput output = new RecordingOutput();
  final FakeHooks hooks = new FakeHooks();
  final ProtocolContext context;
  final RecordingRumours rumours;
  final TimerQueue timers;
  final MemberTable table;
  final HealthScore health;
  final Rejoin rejoin;
  final Membership membership;
  long now = Duration.ofHours(100).toNanos();

  /** A node that was not announced yet. */
  MembershipFixture(Protocol.Options options, UnaryOperator<Config.Builder> settings) {
    this("me", OWN_ADDRESS, options, settings);
  }

  private MembershipFixture(
      String name,
      NodeAddress address,
      Protocol.Options options,
      UnaryOperator<Config.Builder> settings) {
    var usual = Config.lan().name(name);
    usual.rejoin(usual.build().rejoin().withEnabled(true));
    context =
        new ProtocolContext(
            settings.apply(usual).build(), options, address, output, hooks, new Random(1));
    table = context.table;
    timers = context.timers;
    health = context.health;
    rumours = new RecordingRumours(context);
    rejoin = new Rejoin(context, rumours, new PushPullScheduler(context));
    membership = new Membership(context, rumours, rejoin);
  }

  /** A node with default settings that announced itself; nothing of that is left in the records. */
  static MembershipFixture node() {
    return node(settings -> settings);
  }

  /** A node of another name and address that was not announced yet. */
  static MembershipFixture called(String name, NodeAddress address) {
    return new MembershipFixture(name, address, Protocol.Options.DEFAULT, settings -> settings);
  }

  static MembershipFixture node(UnaryOperator<Config.Builder> settings) {
    var node = new MembershipFixture(Protocol.Options.DEFAULT, settings);
    node.membership.announce(null, null, node.now);
    node.forgetRecords();
    return node;
  }

  void forgetRecords() {
    output.events.clear();
    output.logs.clear();
    output.packets.clear();
    rumours.take();
  }

  static NodeAddress address(String ip, int port) {
    String[] parts = ip.split("\\.");
    byte[] bytes = new byte[4];
    for (int i = 0; i < 4; i++) {
      bytes[i] = (byte) Integer.parseInt(parts[i]);
    }
    return new NodeAddress(bytes, port);
  }

  static Alive alive(String name, int incarnation) {
    return new Alive(incarnation, name, addressOf(name), null, VERSIONS);
  }

  static Alive alive(String name, int incarnation, NodeAddress address, @Nullable String meta) {
    return new Alive(incarnation, name, address, meta == null ? null : bytes(meta), VERSIONS);
  }

  /** Where a node of that name lives unless it says something else. */
  static NodeAddress addressOf(String name) {
    return name.equals("me")
        ? OWN_ADDRESS
        : new NodeAddress(new byte[] {10, 1, 0, 1}, 1024 + (name.hashCode() & 0x7fff));
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  void learns(Alive message) {
    membership.aliveFromPacket(message, SOMEWHERE, now);
  }

  void learns(Suspect message) {
    membership.suspect(message, now);
  }

  void learns(Dead message) {
    membership.dead(message, now);
  }

  void merges(PushNodeState... records) {
    membership.merge(new RemoteState(false, List.of(records), null), now);
  }

  /** Makes nodes known as Alive, incarnation 1; nothing of that is left in the records. */
  MembershipFixture knowing(String... names) {
    for (String name : names) {
      learns(alive(name, 1));
    }
    forgetRecords();
    return this;
  }

  /** Lets time pass and fires what is due on the way, each at its instant. */
  void pass(Duration time) {
    long end = now + time.toNanos();
    while (timers.nextDeadline() <= end) {
      now = Math.max(now, timers.nextDeadline());
      timers.fireDue(now);
    }
    now = end;
  }

  /** How long it takes until the node has that state; nothing else happens meanwhile. */
  Duration timeUntil(String name, NodeState state) {
    long start = now;
    while (state(name) != state) {
      if (timers.nextDeadline() == Long.MAX_VALUE) {
        throw new AssertionError(name + " stays " + state(name));
      }
      now = Math.max(now, timers.nextDeadline());
      timers.fireDue(now);
    }
    return Duration.ofNanos(now - start);
  }

  boolean knows(String name) {
    return table.find(name) != null;
  }

  MemberRecord record(String name) {
    return Objects.requireNonNull(table.find(name), name);
  }

  NodeState state(String name) {
    return record(name).state();
  }

  int incarnation(String name) {
    return record(name).incarnation();
  }

  /** How long ago the state changed. */
  Duration age(String name) {
    return Duration.ofNanos(now - record(name).stateChangedAt());
  }

  NodeInfo info(String name) {
    return record(name).info();
  }

  /** Who is missed, and tried again. */
  List<String> missing() {
    return membership.view().missing().stream().map(Node::name).toList();
  }

  /** Who is probed next in this round; empty at its end. */
  String nextToProbe() {
    var next = table.nextToProbe(record -> true);
    return next == null ? "" : next.name();
  }

  Node node(String name) {
    return membership.view().node(name).orElseThrow();
  }

  /** Whatever happens inside {@code action} leaves no trace: no state, rumour, event, nor line. */
  boolean ignores(Runnable action) {
    long version = membership.version();
    action.run();
    return membership.version() == version
        && rumours.queued.isEmpty()
        && output.events.isEmpty()
        && output.packets.isEmpty();
  }
}
