package io.memberlist.spring.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.loadbalancer.core.RoundRobinLoadBalancer;
import org.springframework.cloud.loadbalancer.support.SimpleObjectProvider;

/** CPU time that Spring Cloud's load balancer needs to choose a member. */
class LoadBalancerBenchmark {

  @Test
  void choosingTakesAsLongAmongAThousandMembersAsAmongThree() {
    long few = nanos(3);
    long many = nanos(1000);

    System.out.println("Choosing among 3: " + few + " ns, among 1,000: " + many + " ns");
    assertThat(many).isLessThan(3 * few);
  }

  /** The mean of one second, after another one to warm up. */
  private static long nanos(int count) {
    var members = Offers.nodes(count);
    var suppliers = new SimpleObjectProvider<>(Offers.supplier(() -> members));
    var balancer = new RoundRobinLoadBalancer(suppliers, "stock");
    nanos(balancer);
    return nanos(balancer);
  }

  private static long nanos(RoundRobinLoadBalancer balancer) {
    var threads = ManagementFactory.getThreadMXBean();
    long begin = threads.getCurrentThreadCpuTime();
    long calls = 0;
    while (threads.getCurrentThreadCpuTime() - begin < 1_000_000_000) {
      for (int i = 0; i < 100; i++) {
        calls += balancer.choose().block().hasServer() ? 1 : 0;
      }
    }
    return (threads.getCurrentThreadCpuTime() - begin) / calls;
  }
}
