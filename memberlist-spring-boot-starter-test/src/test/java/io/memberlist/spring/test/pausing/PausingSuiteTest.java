package io.memberlist.spring.test.pausing;

import static io.memberlist.Memberlist.Status.RUNNING;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.NONE;
import static org.springframework.boot.test.context.SpringBootTest.WebEnvironment.RANDOM_PORT;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.test.AutoConfigureMemberlist;
import io.memberlist.spring.test.TestCluster;
import io.memberlist.spring.test.pausing.PausingShop.Consumer;
import io.memberlist.spring.test.pausing.PausingShop.Job;
import io.memberlist.spring.test.pausing.PausingShop.Listeners;
import io.memberlist.spring.test.pausing.PausingShop.Price;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.web.client.RestClient;

/**
 * A suite that uses each of four contexts twice. Spring pauses a cached context while another is in
 * use, and the second visit must find what the first has found.
 */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@TestClassOrder(ClassOrderer.OrderAnnotation.class)
class PausingSuiteTest {

  /** The context of the first visit, by the class that declares its configuration. */
  private static final Map<Class<?>, ConfigurableApplicationContext> VISITED = new HashMap<>();

  @TestPropertySource(
      properties = {"spring.application.name=shop", "memberlist.cache-eviction.enabled=true"})
  abstract static class Visit {
    @Autowired ConfigurableApplicationContext context;
    @Autowired CacheManager caches;
    @Autowired Listeners listeners;

    /**
     * Whether the node follows the real clock. A busy machine can then stall it, which it rightly
     * warns of, and it owns no keys for a moment.
     */
    boolean mayStall() {
      return context.getBeanProvider(TestCluster.class).getIfAvailable() == null;
    }

    @BeforeEach
    void aSecondVisitGetsTheSameContextAndAllOtherNodesHaveStopped() {
      assertThat(VISITED.computeIfAbsent(getClass().getSuperclass(), first -> context))
          .isSameAs(context);
      assertThat(VISITED.values())
          .filteredOn(other -> other != context && other.isActive())
          .extracting(other -> other.getBean(Memberlist.class).status())
          .doesNotContain(RUNNING);
      caches.getCache("prices").put("tea", 3);
      listeners.prices.clear();
    }

    @AfterEach
    void nothingIsMissedClearedOrWarnedOf(CapturedOutput sinceThePreviousClass) {
      LoggerFactory.getLogger(PausingSuiteTest.class).warn("the test's own warning");
      assertThat(sinceThePreviousClass.getAll().lines())
          .filteredOn(line -> line.matches("\\S+ (WARN|ERROR) +io?\\.m.*"))
          .filteredOn(line -> !(mayStall() && line.contains(" was paused, ")))
          .singleElement()
          .asString()
          .endsWith("the test's own warning");
      assertThat(listeners.missed).isEmpty();
      assertThat(caches.getCache("countries").get("NZ")).as("the entry from startup").isNotNull();
      assertThat(caches.getCache("prices").get("tea")).as("this test's entry").isNotNull();
    }
  }

  abstract static class WithNode extends Visit {
    @Autowired Job job;
    @Autowired Ownership ownership;
    @Autowired ClusterEventPublisher publisher;

    @Test
    void theFeaturesWork() {
      int calls = job.calls();
      job.call();
      assertThat(job.calls()).isEqualTo(calls + 1);
      if (mayStall()) {
        waitUntil(() -> ownership.isMine("tenant"));
      } else {
        assertThat(ownership.isMine("tenant")).isTrue();
      }

      publisher.publish(new Price(1));
      int runs = job.runs();
      // Five runs outlast the quarter of a second after which a restart would clear the caches.
      waitUntil(() -> job.runs() >= runs + 5 && !listeners.prices.isEmpty());
      assertThat(listeners.prices).containsExactly(new Price(1));
      var consumers = context.getBeansOfType(Consumer.class).values();
      waitUntil(() -> consumers.stream().allMatch(Consumer::isRunning));
    }

    void waitUntil(Callable<Boolean> condition) {
      await().atMost(ofSeconds(30)).until(condition);
    }
  }

  @SpringBootTest(classes = PausingShop.class, webEnvironment = NONE)
  abstract static class Plain extends WithNode {}

  @SpringBootTest(
      classes = PausingShop.class,
      webEnvironment = RANDOM_PORT,
      properties = {
        "spring.main.web-application-type=servlet",
        "server.address=127.0.0.1",
        "memberlist.ui.enabled=true"
      })
  abstract static class Web extends WithNode {
    @Test
    void theLivePageShowsTheNode() {
      var port = context.getEnvironment().getProperty("local.server.port");
      var state = RestClient.create().get().uri("http://127.0.0.1:" + port + "/memberlist/state");

      assertThat(state.retrieve().body(String.class))
          .contains(context.getBean(Memberlist.class).localNode().addressText());
    }
  }

  @SpringBootTest(classes = PausingShop.class, webEnvironment = NONE)
  @MockitoBean(types = Memberlist.class)
  abstract static class Mocked extends Visit {
    @Test
    void theCachesWork() {
      caches.getCache("stock").put("tea", 1);
      caches.getCache("stock").evict("tea");

      assertThat(caches.getCache("stock").get("tea")).isNull();
    }
  }

  @SpringBootTest(classes = PausingShop.class, webEnvironment = NONE)
  @AutoConfigureMemberlist
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  abstract static class InMemory extends WithNode {
    @Autowired TestCluster cluster;

    @Test
    void anEventReachesASecondInstance() {
      assertThat(context.getBean(Memberlist.class).numMembers()).isEqualTo(3);
      var other = cluster.startInstance();

      publisher.publish(new Price(2));
      cluster.advance(ofSeconds(1));

      assertThat(other.bean(Listeners.class).prices).containsExactly(new Price(2));
    }

    record Unseen(int id) {}

    /** A key of an unseen class is searched for. A second search waits, and with it the event. */
    @Test
    void anEventThatWaitsForAnEvictionDelaysNoOtherSender() {
      var other = cluster.startInstance();
      caches.getCache("stock").put("tea", 1);
      var stock = other.bean(CacheManager.class).getCache("stock");
      stock.evict(new Unseen(1));
      cluster.advance(ofMillis(30));
      stock.evict(new Unseen(2));
      other.bean(ClusterEventPublisher.class).publish(new Price(3));
      cluster.advance(ofMillis(20));

      publisher.publish(new Price(4));
      cluster.advance(ofSeconds(1));

      assertThat(listeners.prices).containsExactly(new Price(4), new Price(3));
    }

    /** Either would keep the resumed node from joining. */
    @Test
    @Order(Integer.MAX_VALUE)
    void theLastTestLeavesAPartitionAndNoPeerBehind() {
      cluster.peer("peer-1").leave();
      cluster.peer("peer-2").fail();
      cluster.partition(context.getBean(Memberlist.class).config().name());

      assertThat(cluster.peers()).noneMatch(peer -> peer.memberlist().status() == RUNNING);
    }

    @Override
    void waitUntil(Callable<Boolean> condition) {
      cluster.advance(ofSeconds(5));
      super.waitUntil(condition); // the job follows the real clock
    }
  }

  @AfterAll
  static void forgetTheContexts() {
    VISITED.clear();
  }

  @Nested
  @Order(1)
  class PlainFirst extends Plain {}

  @Nested
  @Order(2)
  class WebFirst extends Web {}

  @Nested
  @Order(3)
  class MockedFirst extends Mocked {}

  @Nested
  @Order(4)
  class InMemoryFirst extends InMemory {}

  @Nested
  @Order(5)
  @DirtiesContext
  class WebAgain extends Web {}

  @Nested
  @Order(6)
  @DirtiesContext
  class PlainAgain extends Plain {}

  @Nested
  @Order(7)
  @DirtiesContext
  class InMemoryAgain extends InMemory {}

  @Nested
  @Order(8)
  @DirtiesContext
  class MockedAgain extends Mocked {}
}
