package io.memberlist.spring.internal.discovery;

import static io.memberlist.NodeState.ALIVE;
import static io.memberlist.NodeState.SUSPECT;
import static io.memberlist.spring.internal.discovery.Offers.node;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.internal.table.MemberRecord.ProbeStats;
import io.memberlist.internal.table.MemberTable;
import io.memberlist.internal.table.MembershipView;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.NodeAddress;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;

/** Instances are remembered between requests, and still never stale. */
class InstancesTest {

  private List<Node> members = List.of();
  private final ServiceInstanceListSupplier supplier = Offers.supplier(() -> members);

  private List<Integer> ports(List<Node> now) {
    members = now;
    return supplier.get().blockFirst().stream().map(ServiceInstance::getPort).toList();
  }

  @Test
  void theNextRequestSeesEveryChange() {
    var a = node("a", 81, ALIVE, 1);

    assertThat(ports(List.of(node("b", 82, ALIVE, 1), a))).containsExactly(81, 82);
    assertThat(ports(List.of(a, node("b", 83, ALIVE, 1)))).as("tags").containsExactly(81, 83);
    assertThat(ports(List.of(a, node("b", 83, ALIVE, 50)))).as("distance").containsExactly(81);
    assertThat(ports(List.of(a, node("b", 83, SUSPECT, 1)))).as("state").containsExactly(81);
    assertThat(ports(List.of())).isEmpty();
  }

  @Test
  void aMockMayChangeTheListThatItReturns() {
    var list = new ArrayList<>(List.of(node("a", 81, ALIVE, 1)));
    assertThat(ports(list)).containsExactly(81);

    list.clear();

    assertThat(ports(list)).isEmpty();
  }

  @Test
  void aSpyMayStubTheMembersButNotTheVersion() {
    var instances = Offers.instances(() -> members, () -> 7);
    members = Offers.nodes(2);
    assertThat(instances.of("stock")).hasSize(2);

    members = Offers.nodes(3);

    assertThat(instances.of("stock")).hasSize(3);
  }

  @Test
  void aRequestAllocatesNoMoreAmongAThousandMembersThanAmongThree() {
    long few = allocatedByARequest(3);

    assertThat(allocatedByARequest(1000)).isLessThan(few + few / 10);
  }

  private long allocatedByARequest(int count) {
    assertThat(ports(Offers.nodes(count))).hasSize(count);
    return LongStream.generate(() -> allocated(supplier)).limit(10).min().orElseThrow();
  }

  @Test
  void theListOfARealNodeIsRecognized() {
    var tags =
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            return node("a", 81, ALIVE, 1).meta();
          }
        };
    var config = Config.lan().bindAddr("127.0.0.1").bindPort(0).probeInterval(Duration.ZERO);
    try (var memberlist = Memberlist.create(config.delegate(tags).build())) {
      var instances = new Instances(memberlist, Instances.Suspects.FALLBACK, false);

      assertThat(instances.of("stock")).hasSize(1).isSameAs(instances.of("stock"));
    }
  }

  @Test
  void aRequestAfterAProbeAllocatesNoMoreAmongAThousandMembersThanAmongThree() {
    long few = allocatedAfterAProbe(3);
    assertThat(allocatedAfterAProbe(1000)).isLessThan(few + few / 10);
  }

  private static long allocatedAfterAProbe(int count) {
    var table = new MemberTable(new Random(1));
    for (var node : Offers.nodes(count)) {
      var address = new NodeAddress(node.addressBytes(), node.port());
      table.setState(
          table.add(new NodeInfo(node.name(), address, node.meta(), new byte[0]), 0), ALIVE, 0);
    }
    var view = new AtomicReference<MembershipView>();
    var instances = Offers.instances(() -> view.get().members(), () -> 1);
    var inZone =
        new MemberlistServiceInstanceListSupplier(
            "stock", instances, new RecentFailures(Duration.ZERO), () -> "a", null);
    long least = Long.MAX_VALUE;
    for (int rtt = 1; rtt <= 10; rtt++) {
      table.setProbeStats(table.find("n0"), new ProbeStats(rtt, 0, 0, false));
      view.set(new MembershipView(table, Map.of(), null, "", false, 0, Instant::ofEpochMilli));
      least = Math.min(least, allocated(inZone));
      assertThat(instances.of("stock").get(0).getNode().lastRtt()).hasNanos(rtt);
    }
    return least;
  }

  private static long allocated(ServiceInstanceListSupplier asked) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    asked.get().blockFirst();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
