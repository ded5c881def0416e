package io.memberlist.spring.discovery;

import static io.memberlist.NodeState.ALIVE;
import static io.memberlist.NodeState.SUSPECT;
import static io.memberlist.spring.discovery.Offers.node;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
  void aRequestAllocatesNoMoreAmongAThousandMembersThanAmongThree() {
    long few = allocatedByARequest(3);

    assertThat(allocatedByARequest(1000)).isLessThan(few + few / 10);
  }

  private long allocatedByARequest(int count) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    assertThat(ports(Offers.nodes(count))).hasSize(count);
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 10; i++) {
      long before = threads.getCurrentThreadAllocatedBytes();
      supplier.get().blockFirst();
      least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
    }
    return least;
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
      var instances = new Instances(memberlist, Instances.Suspects.FALLBACK);

      assertThat(instances.of("stock")).hasSize(1).isSameAs(instances.of("stock"));
    }
  }
}
