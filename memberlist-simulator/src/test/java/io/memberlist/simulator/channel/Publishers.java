package io.memberlist.simulator.channel;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Node;
import io.memberlist.channel.Audience;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.Refusal;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.campaign.Scenario;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Applications that publish on two channels, each process at a pace of its own: to all, to an
 * audience, to some and to one; single messages, bursts and large messages. Their handlers throw
 * now and then.
 */
final class Publishers implements Scenario {

  private static final List<String> CHANNELS = List.of("prices", "stock");
  private static final int[] BACKLOGS = {64 << 10, 1 << 20, 32 << 20};
  private static final int[] MAX_PAUSE_MILLIS = {300, 3_000, 20_000, 200_000};
  private static final int GROUPS = 2;

  private record Outlet(Ledger ledger, Channel channel, List<Audience> groups) {}

  private final SimCluster cluster;
  private final SimRandom random;
  private final boolean calm;
  private final UnaryOperator<ChannelHandler> plantedFault;
  private final int backlogBytes;
  private final List<Ledger> ledgers;
  private final Map<Instance, List<Outlet>> outlets = new HashMap<>();
  private boolean publishing = true;
  private boolean faultsEnded;

  /**
   * Creates the applications.
   *
   * @param calm whether the network and the handlers are healthy and the backlog has its default
   *     size, so that nothing may be missing
   * @param plantedFault stands between a channel and the checks
   */
  Publishers(SimCluster cluster, boolean calm, UnaryOperator<ChannelHandler> plantedFault) {
    this.cluster = cluster;
    this.calm = calm;
    this.plantedFault = plantedFault;
    random = new SimRandom(cluster.seed(), -7);
    backlogBytes = BACKLOGS[calm ? BACKLOGS.length - 1 : random.nextInt(BACKLOGS.length)];
    ledgers =
        List.of(
            new Ledger(cluster, CHANNELS.get(0), true),
            new Ledger(cluster, CHANNELS.get(1), false));
  }

  private static int group(SimNode machine) {
    return machine.number() % GROUPS;
  }

  @Override
  public void configure(Instance instance, Config.Builder config) {
    config.channelBacklogBytes(backlogBytes);
    config.delegate(
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return new byte[] {(byte) group(instance.machine())};
          }
        });
  }

  @Override
  public void launch(Instance instance) {
    var opened = new ArrayList<Outlet>();
    for (int i = 0; i < CHANNELS.size(); i++) {
      var ledger = ledgers.get(i);
      var handler = unruly(instance, plantedFault.apply(ledger.handler(instance.machine())));
      var channel = instance.memberlist().channel(CHANNELS.get(i), handler);
      var groups = new ArrayList<Audience>();
      for (int group = 0; group < GROUPS; group++) {
        int wanted = group;
        groups.add(channel.to(node -> node.meta()[0] == wanted));
      }
      opened.add(new Outlet(ledger, channel, groups));
    }
    outlets.put(instance, opened);
    scheduleNext(instance, MAX_PAUSE_MILLIS[random.nextInt(MAX_PAUSE_MILLIS.length)]);
  }

  /** Returns a handler that throws at times, and in some processes blocks for seconds. */
  private ChannelHandler unruly(Instance instance, ChannelHandler checks) {
    boolean slow = !calm && random.chance(0.1);
    return new ChannelHandler() {
      private long nextStall;

      @Override
      public void received(String sender, byte[] message) {
        checks.received(sender, message);
        if (slow && !faultsEnded && cluster.clock().now() >= nextStall) {
          instance.machine().await(() -> false, Duration.ofMillis(random.between(10, 8_000)));
          nextStall = cluster.clock().now() + random.between(1, 20_000_000_000L);
        }
        maybeThrow(0.002);
      }

      @Override
      public void missed(Gap gap) {
        checks.missed(gap);
        maybeThrow(0.1);
      }

      @Override
      public boolean maySend(Node member) {
        return checks.maySend(member);
      }

      @Override
      public void refused(Node member, Refusal reason, Iterable<byte[]> messages) {
        checks.refused(member, reason, messages);
      }
    };
  }

  private void maybeThrow(double chance) {
    if (random.chance(chance)) {
      if (random.nextBoolean()) {
        throw new Error("the handler fails");
      }
      throw new IllegalStateException("the handler fails");
    }
  }

  private void scheduleNext(Instance instance, int maxPauseMillis) {
    var pause = Duration.ofNanos(random.between(1, maxPauseMillis * 1_000_000L));
    cluster
        .clock()
        .after(
            pause,
            () -> {
              if (!instance.exited()) {
                publish(instance);
                scheduleNext(instance, maxPauseMillis);
              }
            });
  }

  /** Publishes before the node has joined. */
  @Override
  public void started(Instance instance) {
    if (random.chance(0.3)) {
      publish(instance);
    }
  }

  /** Publishes right before the node leaves. */
  @Override
  public void stopping(Instance instance) {
    if (random.chance(0.5)) {
      publish(instance);
    }
  }

  @Override
  public void exited(Instance instance) {
    if (instance.crashed()) {
      ledgers.forEach(ledger -> ledger.crashed(instance.machine()));
    }
  }

  private void publish(Instance instance) {
    var outlet = outlets.get(instance).get(random.nextInt(CHANNELS.size()));
    if (!publishing || instance.stalled() || !outlet.channel.isRunning()) {
      return;
    }
    var from = instance.machine();
    int count = random.chance(0.03) ? 1 + random.nextInt(600) : 1 + random.nextInt(2);
    boolean mixed = random.chance(0.2);
    var target = target(from, outlet);
    for (int i = 0; i < count; i++) {
      target.send.accept(outlet.ledger.message(from, target.includes, size(count)));
      target = mixed ? target(from, outlet) : target;
    }
  }

  private record Target(Predicate<SimNode> includes, Consumer<byte[]> send) {}

  private Target target(SimNode from, Outlet outlet) {
    var channel = outlet.channel;
    var one = cluster.node(random.nextInt(cluster.size()));
    var other = cluster.node(random.nextInt(cluster.size()));
    return switch (random.nextInt(6)) {
      case 0 -> new Target(node -> node == one, bytes -> channel.send(one.name(), bytes));
      case 1 ->
          new Target(
              node -> node == one || node == other,
              bytes -> channel.send(List.of(one.name(), other.name()), bytes));
      case 2 -> new Target(node -> group(node) == group(one), outlet.groups.get(group(one))::send);
      default -> new Target(node -> node != from, channel::send);
    };
  }

  private int size(int count) {
    int max = random.chance(0.8) ? 200 : 3_000;
    if (count <= 2 && random.chance(0.02)) {
      max = Math.min(backlogBytes / 4 * 3, 300_000);
    }
    return (int) random.between(Ledger.MIN_BYTES, max);
  }

  /** Half of the runs fall silent here, so that no later message reveals a loss. */
  @Override
  public void faultsEnded() {
    faultsEnded = true;
    publishing = random.nextBoolean();
  }

  @Override
  public void checkAtEnd() {
    publishing = false;
    // The gap of a resting link takes a minute if its sender is no longer in the member table.
    cluster.run(Duration.ofSeconds(65));
    ledgers.forEach(ledger -> ledger.checkAtEnd(calm));
  }

  long deliveries() {
    return ledgers.stream().mapToLong(Ledger::deliveries).sum();
  }

  List<Gap> gaps() {
    return ledgers.stream().flatMap(ledger -> ledger.gaps().stream()).toList();
  }
}
