package example.shop;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import example.shop.Shop.OrderPlaced;
import example.shop.Shop.Orders;
import example.shop.Shop.Prices;
import example.shop.Shop.Reindexing;
import example.shop.Shop.Reports;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestPropertySource;

/** The tests that {@code docs/testing.md} shows. */
@Tag("long")
@TestPropertySource(
    properties = {
      "memberlist.cache-eviction.enabled=true",
      "memberlist.cache-eviction.caches=prices"
    })
@SpringBootTest
@AutoConfigureMemberlist(peers = 0)
class ShopTest {

  @Autowired ClusterEventPublisher publisher;
  @Autowired Prices prices;
  @Autowired Reports reports;
  @Autowired Reindexing reindexing;

  @Test
  void myEventReachesTheOtherInstance(TestCluster cluster) {
    var other = cluster.startInstance();

    publisher.publish(new OrderPlaced("tea"));
    cluster.advance(ofSeconds(1));

    assertThat(other.bean(Orders.class).heard()).containsExactly(new OrderPlaced("tea"));
  }

  @Test
  void itsCacheIsEvicted(TestCluster cluster) {
    prices.change("tea", 10);
    var theirs = cluster.startInstance().bean(Prices.class);
    assertThat(theirs.of("tea")).isEqualTo(10);

    prices.change("tea", 12);
    cluster.advance(ofSeconds(1));
    assertThat(theirs.of("tea")).isEqualTo(12);
  }

  @Test
  void myJobRunsOnce(TestCluster cluster) {
    var theirs = cluster.startInstance().bean(Reports.class);

    reports.send();
    theirs.send();
    cluster.advance(ofSeconds(10));

    assertThat(reports.sent() + theirs.sent()).isEqualTo(1);
  }

  @Test
  void myButtonRunsTheJob(TestCluster cluster) {
    var theirs = cluster.startInstance().bean(MemberlistCoordinator.class);

    var run = theirs.runNow("reindex").join();

    assertThat(run.exceptionType()).isNull();
    assertThat(reindexing.runs()).isEqualTo(1);
  }
}
