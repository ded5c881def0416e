package example.shop;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import example.shop.Shop.CountOrders;
import example.shop.Shop.Prices;
import example.shop.Shop.Reports;
import io.memberlist.Memberlist;
import io.memberlist.NodeState;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.event.NodeFailedEvent;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.TestCluster;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.event.EventListener;

/** The rest of what {@code docs/testing.md} promises, with web servers and simulated members. */
@Tag("long")
@SpringBootTest(webEnvironment = RANDOM_PORT, properties = "server.address=127.0.0.1")
@AutoConfigureMemberlist
class FurtherInstancesTest {

  /** Waits for answers at the start, and whenever a member has failed. */
  @TestConfiguration(proxyBeanMethods = false)
  static class Asking implements ApplicationRunner {
    @Autowired private ClusterRequests requests;
    private volatile int answers;
    private volatile int answersAfterFailure;

    @Override
    public void run(ApplicationArguments arguments) {
      answers = requests.askAll(new CountOrders()).join().values().size();
    }

    @EventListener
    void failed(NodeFailedEvent event) {
      if (event.getNode().name().equals("peer-2")) {
        answersAfterFailure = requests.askAll(new CountOrders()).join().values().size();
      }
    }
  }

  @Autowired private Asking asking;
  @Autowired private Memberlist node;
  @Autowired private Ownership ownership;
  @Autowired private ClusterRequests requests;
  @Autowired private Prices prices;
  @Autowired private Reports reports;

  private long myKeys() {
    return IntStream.range(0, 100).filter(key -> ownership.isMine("tenant-" + key)).count();
  }

  @Test
  void aStoppedInstanceLeavesAndAKilledOneFails(TestCluster cluster) {
    var second = cluster.startInstance();
    var third = cluster.startInstance("shop.colour=blue");
    assertThat(third.context().getEnvironment().getProperty("shop.colour")).isEqualTo("blue");
    assertThat(myKeys()).isBetween(1L, 99L);

    second.stop();
    assertThat(node.node(second.name()).orElseThrow().state()).isEqualTo(NodeState.LEFT);
    third.kill();
    assertThat(node.node(third.name()).orElseThrow().state()).isEqualTo(NodeState.DEAD);

    assertThat(myKeys()).isEqualTo(100);
    int before = reports.sent();
    reports.send();
    assertThat(reports.sent()).isEqualTo(before + 1);
    prices.change("tea", 10);
    assertThat(prices.of("tea")).as("the database is still open").isEqualTo(10);
  }

  @Test
  void waitingForAnswersLetsTimePass(TestCluster cluster) {
    var other = cluster.startInstance();

    assertThat(other.bean(Asking.class).answers).isEqualTo(2);
    assertThat(requests.askAll(new CountOrders()).join().values()).hasSize(2);
  }

  @Test
  void aListenerMayWaitForAnswersToo(TestCluster cluster) {
    cluster.peer("peer-2").fail();
    cluster.advance(ofSeconds(20));

    assertThat(asking.answersAfterFailure).isEqualTo(1);
  }

  @Test
  void eachSideOfAPartitionRunsTheJob(TestCluster cluster) {
    var other = cluster.startInstance();

    cluster.partition(other.name());
    cluster.advance(ofSeconds(60));
    other.bean(Reports.class).send();

    assertThat(other.bean(Reports.class).sent()).isEqualTo(1);
  }
}
