package example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.TestCluster;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;

/** Calls by name do not fall back on a simulated member that has long been gone in virtual time. */
@Tag("long")
@SpringBootTest
@AutoConfigureMemberlist
class DepartedPeerTest {

  @Autowired private LoadBalancerClient balancer;

  @ParameterizedTest
  @ValueSource(strings = {"failed", "partitioned"})
  void theLoadBalancerHasNoInstance(String service, TestCluster cluster) {
    cluster.peer("peer-1").updateTags(Map.of("boot.app", service, "boot.port", "9000"));
    cluster.advance(Duration.ofSeconds(5));
    assertThat(balancer.choose(service)).isNotNull();

    if (service.equals("failed")) {
      cluster.peer("peer-1").fail();
    } else {
      cluster.partition("peer-1");
    }
    cluster.advance(Duration.ofMinutes(10));

    assertThat(balancer.choose(service)).isNull();
  }
}
