package io.memberlist.simulator.campaign;

import io.memberlist.Node;
import io.memberlist.internal.table.PeerAddress;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Uses the nodes as applications would during the faults: it sends, syncs, joins, interrupts joins,
 * and blocks or exits inside callbacks. Every operation must end, and each application's events
 * must add up to its node's member list.
 */
final class Workload {

  private static final Duration WAIT_LIMIT = Duration.ofSeconds(2);

  /** A join without a deadline must still end by itself. */
  private static final Duration NO_LIMIT = Duration.ofDays(365);

  /** This limit allows for a response, but not for any timeout. */
  private static final Duration ROUND_TRIP_LIMIT = Duration.ofMillis(900);

  /** An operation that must end unless its node's process exits. */
  private record PendingOperation(
      SimNode node, int startCount, String what, BooleanSupplier done) {}

  private final SimCluster cluster;
  private final Restarts restarts;
  private final SimRandom random;
  private final List<Consumer<SimNode>> actions;
  private final List<PendingOperation> operations = new ArrayList<>();
  private boolean ended;

  Workload(SimCluster cluster, Restarts restarts, SimRandom random) {
    this.cluster = cluster;
    this.restarts = restarts;
    this.random = random;
    actions = List.of(this::send, this::sync, this::update, this::joinAndMaybeInterrupt);
    for (var node : cluster.nodes()) {
      if (node.config().delegate() instanceof Application application) {
        application.callback(() -> onCallback(node));
      }
    }
  }

  /** Schedules the next action. */
  void begin() {
    cluster.clock().after(Duration.ofNanos(random.between(0, 2_000_000_000L)), this::next);
  }

  private void next() {
    if (ended) {
      return;
    }
    var node = cluster.node(random.nextInt(cluster.size()));
    if (node.running() && !node.state().hasLeft()) {
      actions.get(random.nextInt(actions.size())).accept(node);
    }
    begin();
  }

  /** Stops starting new operations. */
  void end() {
    ended = true;
  }

  private void track(SimNode node, String what, BooleanSupplier done) {
    operations.add(new PendingOperation(node, node.lives(), what, done));
  }

  private PeerAddress randomMember(SimNode node) {
    List<Node> known = node.view().members();
    var to = known.get(random.nextInt(known.size()));
    return new PeerAddress(to.name(), new NodeAddress(to.addressBytes(), to.port()));
  }

  private void send(SimNode node) {
    var message = new byte[random.nextInt(2000)];
    track(node, "a message", node.sendReliable(randomMember(node), message)::done);
  }

  private void sync(SimNode node) {
    track(node, "a push/pull", node.sync(randomMember(node))::done);
  }

  private void update(SimNode node) {
    node.updateNode();
  }

  private void joinAndMaybeInterrupt(SimNode node) {
    var seed = cluster.node(random.nextInt(cluster.size())).address().toString();
    var join = node.join(List.of(seed), NO_LIMIT);
    track(node, "a join", join::done);
    if (random.nextBoolean()) {
      cluster.clock().after(Duration.ofNanos(random.between(0, 20_000_000)), join::interrupt);
    }
  }

  /** Occasionally blocks in a delegate's callback, or kills the process from it. */
  private void onCallback(SimNode node) {
    if (ended || !node.running() || node.state().hasLeft()) {
      return;
    }
    if (random.chance(0.01)) {
      var pushPull = node.sync(randomMember(node));
      track(node, "a push/pull in a callback", pushPull::done);
      node.await(pushPull::done, WAIT_LIMIT);
    } else if (random.chance(0.002)) {
      node.kill();
      var pause = Duration.ofNanos(random.between(1_000_000_000L, 20_000_000_000L));
      cluster.clock().after(pause, () -> restarts.restart(node, false, true));
    }
  }

  /**
   * Checks that a node can leave and rejoin without waiting for a timeout, and that both
   * applications receive the other's state.
   */
  void checkLeaveAndRejoin() {
    var running = cluster.running();
    if (running.size() < 2) {
      return;
    }
    int number = random.nextInt(running.size());
    var node = running.get(number);
    var peer = running.get((number + 1) % running.size());
    var applications = applications(node, peer);
    applications.forEach(Application::stopThrowing);
    var before = applications.stream().map(Application::joins).toList();

    await(node, "a goodbye", node.leave()::done, Duration.ofMinutes(1));
    var join = node.join(List.of(peer.address().toString()), NO_LIMIT);
    await(node, "a join", join::done, ROUND_TRIP_LIMIT);

    if (join.result().others() != 1) {
      throw cluster.failure(node + " could not come back through " + peer + ": " + join.result());
    }
    long pushPulls = node.count(Metric.TCP_CONNECT);
    cluster.run(ROUND_TRIP_LIMIT);
    for (int i = 0; i < applications.size(); i++) {
      if (applications.get(i).joins() == before.get(i)) {
        throw cluster.failure("the join of " + node + " and " + peer + " has lost a state");
      }
    }
    if (node.config().join().resync()) {
      await(
          node,
          "the second push/pull",
          () -> node.count(Metric.TCP_CONNECT) > pushPulls,
          WAIT_LIMIT);
    }
  }

  /** Checks that a push/pull with a paused process times out. */
  void checkTimeoutAgainstPausedPeer() {
    var running = cluster.running();
    if (running.size() < 2) {
      return;
    }
    var node = running.get(0);
    var peer = running.get(1);
    var limit = node.config().tcpTimeout().multipliedBy(2);
    peer.pause(limit.multipliedBy(2));
    await(node, "a push/pull with a process that stands still", node.sync(peer)::done, limit);
  }

  private static List<Application> applications(SimNode... nodes) {
    return Stream.of(nodes)
        .map(node -> node.config().delegate())
        .filter(Application.class::isInstance)
        .map(Application.class::cast)
        .toList();
  }

  private void await(SimNode node, String what, BooleanSupplier done, Duration limit) {
    if (!cluster.clock().runUntil(done, limit)) {
      throw cluster.failure(what + " of " + node + " has not ended within " + limit);
    }
  }

  /** Checks that all operations have ended and that each application knows the right members. */
  void check() {
    for (var each : operations) {
      if (each.node.running()
          && each.node.lives() == each.startCount
          && !each.done.getAsBoolean()) {
        throw cluster.failure(each.what + " of " + each.node + " has never ended");
      }
    }
    for (var node : cluster.running()) {
      if (node.config().delegate() instanceof Application application) {
        var members = node.view().members().stream().map(Node::name).sorted().toList();
        if (!application.members().equals(members)) {
          throw cluster.failure(
              "the application of "
                  + node
                  + " was told of "
                  + application.members()
                  + ", but the members are "
                  + members);
        }
      }
    }
  }
}
