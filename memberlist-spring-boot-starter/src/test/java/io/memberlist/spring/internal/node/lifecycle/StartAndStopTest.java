package io.memberlist.spring.internal.node.lifecycle;

import static io.memberlist.spring.internal.events.EventMember.note;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.internal.discovery.MemberlistCloudAutoConfiguration;
import io.memberlist.spring.internal.discovery.MemberlistInstancesAutoConfiguration;
import io.memberlist.spring.internal.events.EventMember.Note;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.request.MemberlistRequestsAutoConfiguration;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.TestApplication;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.loadbalancer.config.BlockingLoadBalancerClientAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/**
 * Each feature at each moment of a start and a stop. Every case has an application of its own, with
 * no other feature and no earlier use, so that nothing else can keep the node or prepare a bean.
 */
@Tag("boot")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class StartAndStopTest {

  private static final String KEY = "memberlist.secret-key=MDEyMzQ1Njc4OWFiY2RlZg==";
  private static final String SHARED_CACHES = "memberlist.cache-eviction.enabled=true";
  private static final int UNTOUCHED = -1;
  private static final AtomicInteger CASES = new AtomicInteger();

  /** Another instance, which has all features. */
  private static TestApplication other;

  @ClusterRequest("square")
  record Square(int number) implements Question<Integer> {}

  static class Witness {
    final Set<Integer> heard = ConcurrentHashMap.newKeySet();

    @EventListener
    void on(Note note) {
      heard.add(note.number());
    }

    @ClusterRequestHandler
    Integer square(Square square) {
      return square.number() * square.number();
    }
  }

  @EnableCaching
  static class Caches {
    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager("prices");
    }
  }

  enum Feature {
    EVENT(MemberlistClusterEventsAutoConfiguration.class) {
      @Override
      IntConsumer injected(BeanFactory beans) {
        var publisher = beans.getBean(ClusterEventPublisher.class);
        return number -> publisher.publish(note(number));
      }

      @Override
      void assertArrived(int number) {
        await().until(() -> other.context().getBean(Witness.class).heard.contains(number));
      }
    },

    EVICTION(
        MemberlistClusterEventsAutoConfiguration.class,
        MemberlistCacheEvictionAutoConfiguration.class) {
      @Override
      ApplicationContextRunner addTo(ApplicationContextRunner runner) {
        return super.addTo(runner)
            .withPropertyValues(SHARED_CACHES)
            .withUserConfiguration(Caches.class);
      }

      @Override
      IntConsumer injected(BeanFactory beans) {
        return prices(beans)::evict;
      }

      @Override
      void assertArrived(int number) {
        await().until(() -> prices(other.context()).get(number) == null);
        assertThat(prices(other.context()).get(UNTOUCHED)).as("no clear").isNotNull();
      }
    },

    REQUEST(MemberlistRequestsAutoConfiguration.class) {
      @Override
      IntConsumer injected(BeanFactory beans) {
        var requests = beans.getBean(ClusterRequests.class);
        return number ->
            assertThat(requests.askAll(new Square(number)).join().values())
                .containsEntry("other", number * number);
      }
    },

    CALL_BY_NAME(
        MemberlistCloudAutoConfiguration.class,
        MemberlistInstancesAutoConfiguration.class,
        LoadBalancerAutoConfiguration.class,
        BlockingLoadBalancerClientAutoConfiguration.class) {
      @Override
      IntConsumer injected(BeanFactory beans) {
        var balancer = beans.getBean(LoadBalancerClient.class);
        return number -> assertThat(balancer.choose("shop").getPort()).isEqualTo(other.port());
      }
    };

    @SuppressWarnings("ImmutableEnumChecker") // it is never changed
    private final AutoConfigurations configurations;

    Feature(Class<?>... configurations) {
      this.configurations = AutoConfigurations.of(configurations);
    }

    ApplicationContextRunner addTo(ApplicationContextRunner runner) {
      return runner.withConfiguration(configurations);
    }

    /** Gets the feature's bean, and returns a use of it. */
    abstract IntConsumer injected(BeanFactory beans);

    /** Does nothing if the use itself has checked an answer. */
    void assertArrived(int number) {}

    boolean worksAt(Moment moment) {
      return this == EVENT || this == EVICTION || !moment.isBeforeTheNode();
    }
  }

  private static Cache prices(BeanFactory beans) {
    return beans.getBean(CacheManager.class).getCache("prices");
  }

  @BeforeAll
  static void startOther() {
    // A full collection of what earlier tests have left would pause the instance, and make it warn.
    System.gc();
    other =
        TestApplication.startLean(
            List.of(Witness.class, Caches.class),
            "memberlist.name=other",
            "memberlist.preset=lan",
            "spring.application.name=shop",
            KEY,
            SHARED_CACHES);
  }

  @AfterAll
  static void stopOther() {
    other.close();
  }

  static Stream<Arguments> table() {
    return Stream.of(Feature.values())
        .flatMap(feature ->
            Stream.of(Moment.values())
                .filter(feature::worksAt)
                .map(moment -> Arguments.of(feature, moment)));
  }

  @ParameterizedTest(name = "{0} at {1}")
  @MethodSource("table")
  void aFeatureWorks(Feature feature, Moment moment, CapturedOutput output) {
    int number = CASES.incrementAndGet();
    prices(other.context()).putIfAbsent(number, "price");
    prices(other.context()).putIfAbsent(UNTOUCHED, "price");
    int logged = output.getAll().length();
    var outcome = new CompletableFuture<Integer>();
    var node = new AtomicReference<Memberlist>();
    var runner =
        new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
            .withPropertyValues(
                "spring.application.name=shop",
                "memberlist.name=instance-" + number,
                "memberlist.bind-addr=127.0.0.1",
                "memberlist.bind-port=0",
                "memberlist.gossip-interval=10ms",
                "memberlist.keep-alive=false",
                "memberlist.join.seeds=" + other.seed(),
                "memberlist.leave.propagation-delay=0",
                KEY);

    moment
        .addTo(
            feature.addTo(runner),
            beans -> {
              var use = feature.injected(beans);
              return () -> outcome.completeAsync(() -> run(use, number), Runnable::run);
            })
        .run(context -> {
          node.set(context.getBean(Memberlist.class));
          await().until(() -> node.get().node("other").isPresent());
        });

    assertThat(outcome).isCompletedWithValue(number);
    assertThat(node.get().status()).isEqualTo(Memberlist.Status.STOPPED);
    feature.assertArrived(number);
    // A case can get the port of an earlier one, to which the other instance may still send.
    assertThat(output.getAll().substring(logged).lines())
        .filteredOn(line -> !line.contains("for another node"))
        .noneMatch(line -> line.contains("WARN") || line.contains("ERROR"));
  }

  private static int run(IntConsumer use, int number) {
    use.accept(number);
    return number;
  }
}
