package io.memberlist.spring.internal.discovery;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Tags;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/** Members that offer the service {@code stock}, without a cluster behind them. */
final class Offers {

  private Offers() {}

  static Node node(String name, int port, NodeState state, int rttMillis) {
    var meta = Tags.encode(Map.of("boot.app", "stock", "boot.port", "" + port, "zone", "a"));
    var rtt = Duration.ofMillis(rttMillis);
    return new Node(
        name,
        new byte[] {127, 0, 0, 1},
        7946,
        meta,
        state,
        1,
        Instant.EPOCH,
        Node.Versions.NONE,
        rtt);
  }

  static List<Node> nodes(int count) {
    return List.copyOf(
        IntStream.range(0, count).mapToObj(i -> node("n" + i, 81, NodeState.ALIVE, 1)).toList());
  }

  /** Prefers the zone and the nearest. */
  static ServiceInstanceListSupplier supplier(Supplier<List<Node>> members) {
    return new MemberlistServiceInstanceListSupplier(
        "stock", instances(members), new RecentFailures(Duration.ZERO), () -> "a", "local");
  }

  static Instances instances(Supplier<List<Node>> members) {
    return instances(members, () -> 0);
  }

  /** A mock would cost more than the calls that are measured. */
  static Instances instances(Supplier<List<Node>> members, LongSupplier version) {
    var memberlist =
        (Memberlist)
            Proxy.newProxyInstance(
                Memberlist.class.getClassLoader(),
                new Class<?>[] {Memberlist.class},
                (proxy, method, arguments) ->
                    method.getName().equals("members")
                        ? members.get()
                        : (Object) version.getAsLong());
    return new Instances(memberlist, Instances.Suspects.FALLBACK, false);
  }
}
