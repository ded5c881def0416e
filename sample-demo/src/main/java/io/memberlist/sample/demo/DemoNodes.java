package io.memberlist.sample.demo;

import io.memberlist.Config;
import io.memberlist.EventDelegate;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.cluster.Coordinator;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.keys.KeyRotation;
import io.memberlist.sample.ShardController;
import io.memberlist.spring.internal.events.ClusterEvents;
import io.memberlist.spring.internal.overview.Overview;
import io.memberlist.spring.internal.ui.OverviewSource;
import io.memberlist.spring.internal.ui.Recorders;
import io.memberlist.transport.NetTransport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Manages the demo nodes, which are real members of the application's cluster on free loopback
 * ports. They start after the application's own node and leave before it.
 */
final class DemoNodes implements SmartLifecycle {

  static final String LOOPBACK = "127.0.0.1";
  private static final Duration SETTLE_TIME = Duration.ofSeconds(1);
  private static final String PREFIX = "demo-";
  private static final List<String> ZONES = List.of("a", "b", "c");

  /** Visitors can add demo nodes until there are this many. */
  static final int LIMIT = 24;

  private final int wanted;
  private final String application;
  private final Memberlist own;
  private final Recorders recorders;
  private final DemoNetwork network;
  private final DemoEvents events;
  private final BiFunction<Memberlist, ClusterEvents, ConfigurableApplicationContext> prices;
  private final PropagationTracker propagation = new PropagationTracker(this::gossipSender);
  private final Map<String, DemoNode> nodes =
      new ConcurrentSkipListMap<>(
          Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
  private int lastNumber;
  private volatile boolean running;

  DemoNodes(
      int wanted,
      String application,
      Memberlist own,
      Recorders recorders,
      DemoNetwork network,
      DemoEvents events,
      BiFunction<Memberlist, ClusterEvents, ConfigurableApplicationContext> prices) {
    this.wanted = wanted;
    this.application = application;
    this.own = own;
    this.recorders = recorders;
    this.network = network;
    this.events = events;
    this.prices = prices;
  }

  PropagationTracker propagation() {
    return propagation;
  }

  private @Nullable String gossipSender(String name, long nanos, Map<String, Long> known) {
    var ports = ports();
    var byPort = new HashMap<Integer, Long>();
    known.forEach((knowing, since) -> byPort.put(ports.getOrDefault(knowing, 0), since));
    int sender = network.gossipSender(ports.getOrDefault(name, 0), nanos, byPort);
    return ports.entrySet().stream()
        .filter(entry -> sender != 0 && entry.getValue() == sender)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  Memberlist own() {
    return own;
  }

  DemoNetwork network() {
    return network;
  }

  Collection<DemoNode> all() {
    return nodes.values();
  }

  Optional<DemoNode> find(String name) {
    return Optional.ofNullable(nodes.get(name));
  }

  /**
   * Returns the names of the nodes that are neither paused nor stopped, including the
   * application's.
   */
  List<String> observers() {
    return Stream.concat(
            Stream.of(own.config().name()),
            nodes.values().stream().filter(DemoNode::observing).map(DemoNode::name))
        .toList();
  }

  /** Returns each node's port by name, including the application's node. */
  Map<String, Integer> ports() {
    var ports = new LinkedHashMap<String, Integer>();
    ports.put(own.config().name(), own.config().bindPort());
    nodes.values().forEach(node -> ports.put(node.name(), node.port()));
    return ports;
  }

  @Override
  public void start() {
    for (int i = 0; i < wanted; i++) {
      add();
    }
    running = true;
  }

  /** Starts a new demo node and returns its name. */
  synchronized String add() {
    var name = PREFIX + ++lastNumber;
    var link = new DemoLink(network);
    var delegate =
        new DemoDelegate(
            events.of(name, () -> find(name).orElseThrow().memberlist()),
            Map.of("role", "demo", "zone", ZONES.get((lastNumber - 1) % ZONES.size())));
    var node =
        new DemoNode(
            port -> Memberlist.of(config(name, port, link, delegate)),
            member -> services(member, delegate.events()),
            link,
            delegate);
    synchronized (node) { // Commands for the node wait until it has started.
      nodes.put(name, node);
      node.start();
      network.add(name, own.config().name(), ports());
      node.join(seeds(node));
    }
    return name;
  }

  /** Builds a demo node's services by hand, because demo nodes have no auto-configuration. */
  private NodeServices services(Memberlist node, ClusterEvents nodeEvents) {
    var ownership = Ownership.builder(node, application).build();
    ShardController.orders(ownership);
    var coordinator = Coordinator.builder(node).name("demo").settleTime(SETTLE_TIME).build();
    var context = prices.apply(node, nodeEvents);
    var overview = new Overview(node, context, () -> Optional.of(ownership), List::of);
    return new NodeServices(
        ownership,
        coordinator,
        KeyRotation.open(node, null),
        context,
        overview,
        new OverviewSource(overview::survey, overview::owner));
  }

  /**
   * Returns one seed: the address of a random node that answers the joiner promptly. If there is
   * none, the joiner finds the application's node later, by its rejoin seeds.
   */
  List<String> seeds(DemoNode joiner) {
    var ports = new ArrayList<>(List.of(own.config().bindPort()));
    nodes.values().stream()
        .filter(node -> node.status() == DemoNode.Status.RUNNING)
        .forEach(node -> ports.add(node.port()));
    ports.removeIf(port -> port == joiner.port() || network.separates(port, joiner.port()));
    Collections.shuffle(ports);
    return ports.stream().limit(1).map(this::address).toList();
  }

  private String address(int port) {
    return port == own.config().bindPort() ? own.localNode().addressText() : LOOPBACK + ":" + port;
  }

  /** Copies the settings of the application's node, with a new name, address and callbacks. */
  private Config config(String name, int port, DemoLink link, DemoDelegate delegate) {
    var settings = own.config();
    EventDelegate recorder =
        recorders.of(name).listeningTo(() -> find(name).orElseThrow().memberlist());
    return settings.toBuilder()
        .name(name)
        .bindAddr(LOOPBACK)
        .bindPort(port)
        .advertiseAddr(LOOPBACK)
        .advertisePort(0)
        .delegate(delegate)
        .events(recorder)
        .keyring(own.keyring().map(DemoNodes::copy).orElse(null))
        .conflict(null)
        .alive(null)
        .merge(null)
        .ping(null)
        .metricsListener(null)
        .rejoinSeeds(() -> List.of(own.localNode().addressText()))
        .transportFactory(context ->
            new DemoTransport(NetTransport.factory().create(context), link, context.nodeName()))
        .build();
  }

  private static Keyring copy(Keyring ring) {
    var keys = ring.keys();
    return keys.isEmpty() ? Keyring.empty() : Keyring.of(keys, keys.getFirst());
  }

  /** Makes the running demo nodes leave in parallel, and waits for them. */
  @Override
  public void stop() {
    running = false;
    var leaving =
        nodes.values().stream()
            .filter(DemoNode::running)
            .map(node -> new Thread(node::leave, "leave-" + node.name()))
            .toList();
    leaving.forEach(Thread::start);
    try {
      for (var thread : leaving) {
        thread.join();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    nodes.clear();
  }

  @Override
  public boolean isRunning() {
    return running;
  }
}
