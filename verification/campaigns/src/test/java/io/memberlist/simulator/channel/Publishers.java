package io.memberlist.simulator.channel;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Node;
import io.memberlist.channel.Audience;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import io.memberlist.channel.Refusal;
import io.memberlist.metrics.Metric;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Instance;
import io.memberlist.simulator.campaign.Scenario;
import io.memberlist.simulator.node.SimNode;
import io.memberlist.simulator.time.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Applications that publish on two channels, each process at a pace of its own: to all, to an
 * audience, to some and to one; single messages, bursts and large messages. Their handlers throw
 * now and then. {@link #withWaitingPublisher} adds the load under which connections are reused.
 */
final class Publishers implements Scenario {

  private static final List<String> CHANNELS = List.of("prices", "stock");
  private static final int[] BACKLOGS = {64 << 10, 1 << 20, 32 << 20};
  private static final int[] MAX_PAUSE_MILLIS = {300, 3_000, 20_000, 200_000};
  private static final int GROUPS = 2;
  private static final int SERIES_LENGTH = 40;

  /** The first pace skips the interval between batches, and the last lets connections expire. */
  private static final int[] SERIES_PAUSE_MILLIS = {1, 1, 100, 200, 400};

  private record Outlet(Ledger ledger, Channel channel, List<Audience> groups) {}

  private final SimCluster cluster;
  private final SimRandom random;
  private final boolean calm;
  private final UnaryOperator<ChannelHandler> plantedFault;
  private final int backlogBytes;
  private final List<Ledger> ledgers;
  private final Map<Instance, List<Outlet>> outlets = new LinkedHashMap<>();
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
      if (random.nextBoolean() && !calm) { // An Error is a gap.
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

  /**
   * Lets one process after another send a series of large messages, each when the previous one is
   * confirmed. A series is nearly always under way, so faults strike connections that are in use.
   */
  Publishers withWaitingPublisher() {
    scheduleSeries();
    return this;
  }

  private void scheduleSeries() {
    cluster.clock().after(Duration.ofMillis(500), this::beginSeries);
  }

  private void beginSeries() {
    var running = outlets.keySet().stream().filter(Instance::running).toList();
    if (running.isEmpty()) {
      scheduleSeries();
      return;
    }
    var instance = running.get(random.nextInt(running.size()));
    var outlet = outlets.get(instance).get(random.nextInt(CHANNELS.size()));
    int pause = SERIES_PAUSE_MILLIS[random.nextInt(SERIES_PAUSE_MILLIS.length)];
    continueSeries(instance, outlet, target(instance.machine(), outlet), pause, SERIES_LENGTH);
  }

  private void continueSeries(
      Instance instance, Outlet outlet, Target target, int pauseMillis, int left) {
    if (!publishing) {
      return;
    }
    if (left == 0 || instance.exited() || instance.stalled() || !outlet.channel.isRunning()) {
      scheduleSeries();
      return;
    }
    // What an absent member has left unconfirmed must not hold up the series.
    long before = outlet.channel.backlog();
    long patience = cluster.clock().now() + Duration.ofMillis(50).toNanos();
    target.send.accept(outlet.ledger.message(instance.machine(), target.includes, 9_000));
    poll(
        Duration.ofNanos(random.between(pauseMillis * 500_000L, pauseMillis * 1_000_000L)),
        () -> outlet.channel.backlog() <= before || cluster.clock().now() >= patience,
        () -> continueSeries(instance, outlet, target, pauseMillis, left - 1));
  }

  private void poll(Duration period, BooleanSupplier condition, Runnable then) {
    cluster
        .clock()
        .after(
            period,
            () -> {
              if (condition.getAsBoolean()) {
                then.run();
              } else {
                poll(period, condition, then);
              }
            });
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

  /** Returns the sum of a counter over all processes. */
  long count(Metric metric) {
    return outlets.keySet().stream()
        .mapToLong(instance -> instance.memberlist().statistics().get(metric))
        .sum();
  }

  long deliveries() {
    return ledgers.stream().mapToLong(Ledger::deliveries).sum();
  }

  List<Gap> gaps() {
    return ledgers.stream().flatMap(ledger -> ledger.gaps().stream()).toList();
  }
}
