package io.memberlist.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.spring.test.Peers;
import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A whole application avoids instances that do not work, and shows them to Prometheus. */
@Tag("long")
@Tag("sockets")
class UnhealthyInstancesTest {

  private static final AtomicInteger CHECKS = new AtomicInteger();
  private static volatile boolean databaseUp;
  private static TestApplication application;

  private final Peers peers = new Peers();

  @Configuration(proxyBeanMethods = false)
  static class Database {
    @Bean
    HealthIndicator database() {
      return () -> {
        CHECKS.incrementAndGet();
        return (databaseUp ? Health.up() : Health.down()).build();
      };
    }
  }

  @BeforeAll
  static void start() {
    application =
        TestApplication.start(
            List.of(Database.class),
            "spring.application.name=shop",
            "memberlist.probe-interval=200ms",
            "memberlist.probe-timeout=100ms",
            "memberlist.suspicion-mult=5",
            "memberlist.detection.crash-evidence=false",
            "memberlist.discovery.readiness-interval=20ms",
            "memberlist.discovery.avoid-after-failure=1h",
            "spring.cloud.loadbalancer.clients.weighted.configurations=weighted",
            "management.endpoint.health.group.readiness.include=readinessState,database");
  }

  @AfterEach
  void endPeers() {
    peers.close();
  }

  @AfterAll
  static void end() {
    application.close();
    await()
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().endsWith("-readiness")));
  }

  private static LoadBalancerClient balancer() {
    return application.context().getBean(LoadBalancerClient.class);
  }

  private static Instances instances() {
    return application.context().getBean(Instances.class);
  }

  private Memberlist offer(String name, Map<String, String> tags) {
    var metadata = Peers.metadata(Tags.encode(tags));
    var peer = peers.join(name, application.seed(), config -> config.delegate(metadata));
    await().until(() -> application.memberlist().node(name).isPresent());
    return peer;
  }

  @Test
  void itGetsCallsOnlyWhileItsReadinessGroupIsUp() {
    await().until(() -> CHECKS.get() > 1);
    assertThat(balancer().choose("shop")).isNull();

    databaseUp = true;
    await().until(() -> balancer().choose("shop") != null);

    databaseUp = false;
    await().until(() -> balancer().choose("shop") == null);
  }

  @Test
  void anInstanceWhoseCallFailedIsAvoidedAlsoWithWeights() {
    offer("broken", Map.of("boot.app", "weighted", "boot.port", "81"));
    offer("working", Map.of("boot.app", "weighted", "boot.port", "82"));
    int failed = 0;
    Set<String> answered = new HashSet<>();

    for (int call = 0; call < 10; call++) {
      try {
        answered.add(
            balancer()
                .execute(
                    "weighted",
                    instance -> {
                      if (instance.getPort() == 81) {
                        throw new IOException("refused");
                      }
                      return instance.getInstanceId();
                    }));
      } catch (IOException e) {
        failed++;
      }
    }

    assertThat(failed).isOne();
    assertThat(answered).containsExactly("working");
  }

  @Test
  void anInstanceThatFellSilentBetweenTwoCallsIsStillCalledAndScraped() {
    var peer =
        offer(
            "silent",
            Map.of(
                "boot.app", "stock",
                "boot.port", "83",
                "boot.secure", "1",
                "boot.mgmt", "84",
                "boot.mgmt.scheme", "http",
                "boot.mgmt.path", "/manage",
                "my-rack", "r7"));

    peer.shutdown();
    await()
        .until(() ->
            application.memberlist().missing().stream()
                .anyMatch(node -> node.name().equals("silent")));

    await().until(() -> balancer().choose("stock") != null);
    assertThat(instances().of("stock")).isEmpty();
    assertThat(
            application
                .get("/actuator/metrics/memberlist.discovery.last.resort")
                .json()
                .at("/measurements/0/value")
                .asInt())
        .isOne();
    assertThat(application.get("/actuator/memberlist/prometheus").text())
        .contains("\"targets\":[\"127.0.0.1:" + application.port() + "\"]")
        .contains(
            """
            {"labels":{"__meta_memberlist_application":"stock","__meta_memberlist_name":"silent",\
            "__meta_memberlist_ready":"true","__meta_memberlist_state":"dead",\
            "__meta_memberlist_tag_my_rack":"r7","__metrics_path__":"/manage/prometheus",\
            "__scheme__":"http"},"targets":["127.0.0.1:84"]}\
            """);
  }
}
