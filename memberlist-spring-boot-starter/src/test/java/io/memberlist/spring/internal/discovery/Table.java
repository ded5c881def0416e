package io.memberlist.spring.internal.discovery;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Tags;
import io.memberlist.spring.internal.discovery.OrderedRegistries.Registry;
import io.memberlist.spring.internal.node.tags.MemberlistDiscoveryProperties;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/** A caller's member table and clock, which a test changes by hand. The service is "stock". */
final class Table {

  final MemberlistDiscoveryProperties properties = new MemberlistDiscoveryProperties();
  final Memberlist memberlist;
  final Instances instances;
  final RecentFailures failures;
  String zone;

  private final Map<String, Node> nodes = new TreeMap<>();
  private long version = 1;
  private long nanos;
  private Instant latestChange = Instant.now();

  Table(boolean listUnavailable) {
    var config = Config.lan().name("caller").build();
    memberlist =
        (Memberlist)
            Proxy.newProxyInstance(
                Memberlist.class.getClassLoader(),
                new Class<?>[] {Memberlist.class},
                (proxy, method, arguments) ->
                    switch (method.getName()) {
                      case "members" ->
                          nodes.values().stream().filter(n -> !n.state().deadOrLeft()).toList();
                      case "allNodes" -> List.copyOf(nodes.values());
                      case "missing" -> List.of();
                      case "membershipVersion" -> version;
                      case "status" -> Memberlist.Status.RUNNING;
                      case "config" -> config;
                      default -> throw new UnsupportedOperationException(method.getName());
                    });
    instances =
        new Instances(memberlist, Instances.Suspects.FALLBACK, listUnavailable, () -> nanos);
    failures = new RecentFailures(properties.getAvoidAfterFailure(), () -> nanos);
  }

  /** Adds or replaces the member at 10.0.0.{@code host}:80; tags are names and values in turn. */
  void join(String name, int host, String... tags) {
    var all = new HashMap<>(Map.of("boot.app", "stock", "boot.port", "80"));
    for (int i = 0; i < tags.length; i += 2) {
      all.put(tags[i], tags[i + 1]);
    }
    put(name, new byte[] {10, 0, 0, (byte) host}, Tags.encode(all), NodeState.ALIVE, 0);
  }

  void suspect(String name) {
    change(name, NodeState.SUSPECT, 5);
  }

  /** The member is declared dead after five seconds of suspicion. */
  void silence(String name) {
    suspect(name);
    change(name, NodeState.DEAD, 0);
  }

  /** The member is suspected and declared dead in the same moment. */
  void crash(String name) {
    change(name, NodeState.SUSPECT, 0);
    change(name, NodeState.DEAD, 0);
  }

  void leave(String name) {
    change(name, NodeState.LEFT, 0);
  }

  void prune(String name) {
    nodes.remove(name);
    version++;
  }

  void pass(Duration time) {
    nanos += time.toNanos();
  }

  private void change(String name, NodeState state, int secondsAgo) {
    var node = nodes.get(name);
    put(name, node.addressBytes(), node.meta(), state, secondsAgo);
    instances.recentlyGone().note(nodes.get(name)); // as Heartbeats does for the event
  }

  /** Changes are dated an hour ahead, so that only {@link #pass} makes them older. */
  private void put(String name, byte[] address, byte[] meta, NodeState state, int secondsAgo) {
    latestChange = latestChange.plusMillis(1);
    var at = latestChange.plusSeconds(3600 - secondsAgo);
    nodes.put(name, new Node(name, address, 7946, meta, state, 1, at, Node.Versions.NONE, null));
    version++;
  }

  ServiceInstanceListSupplier balancer(Registry... others) {
    var members =
        new MemberlistServiceInstanceListSupplier("stock", instances, failures, () -> zone, null);
    return new OrderedRegistries(members, instances, properties, List.of(others));
  }

  static List<String> ids(ServiceInstanceListSupplier supplier) {
    return ids(supplier.get().blockFirst());
  }

  static List<String> ids(List<ServiceInstance> instances) {
    return instances.stream().map(ServiceInstance::getInstanceId).toList();
  }
}
