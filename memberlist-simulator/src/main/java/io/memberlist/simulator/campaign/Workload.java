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
 * What applications do with their nodes while there are faults: send, push/pull, join and give that
 * up, wait in a callback, end the process out of one. Whatever they have begun has to end, and in
 * the end they must have been told of exactly the members that there are.
 */
final class Workload {

  private static final Duration WAIT_LIMIT = Duration.ofSeconds(2);

  /** As for applications that name no limit: a join has to end by itself. */
  private static final Duration NO_LIMIT = Duration.ofDays(365);

  /** Enough for an answer, and too little for anything that is only noticed by a timer. */
  private static final Duration ROUND_TRIP_LIMIT = Duration.ofMillis(900);

  /** Something under way in one life of a node. */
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

  /** Lets somebody do something every now and then. */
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

  /** The applications only listen from now on. */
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

  /** In a callback, which may take its time, or be the last one. */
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
   * After the calm somebody leaves and comes back through another one: that takes no longer than
   * their answers, both applications are given the other's state, and all see it.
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

  /** Last of all a process stands still, and whoever has asked it something gives up in time. */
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

  /** At the end. */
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
