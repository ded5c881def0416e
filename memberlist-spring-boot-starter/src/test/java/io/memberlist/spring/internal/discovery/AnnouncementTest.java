package io.memberlist.spring.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.NodeMetadataException;
import io.memberlist.Tags;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.internal.discovery.OtherRegistriesTest.NoServiceRegistry;
import io.memberlist.spring.internal.discovery.OtherRegistriesTest.OtherRegistration;
import io.memberlist.spring.test.Peers;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.MapPropertySource;
import org.springframework.web.client.RestClient;

/** What an instance tells others and its operator. Properties stand in for the web server. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class AnnouncementTest {

  private final Peers peers = new Peers();
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistInstancesAutoConfiguration.class,
                  MemberlistCloudAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=stock",
              "local.server.port=80",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.enabled=false");

  @AfterEach
  void end() {
    peers.close();
  }

  private static void ready(AssertableApplicationContext context) {
    AvailabilityChangeEvent.publish(
        context.getSourceApplicationContext(), ReadinessState.ACCEPTING_TRAFFIC);
  }

  private static Map<String, String> tags(ApplicationContext context) {
    return context.getBean(Memberlist.class).localNode().tags();
  }

  private static MemberlistServiceInstance instance(AssertableApplicationContext context) {
    ready(context);
    return await()
        .pollInterval(5, TimeUnit.MILLISECONDS)
        .until(() -> context.getBean(Instances.class).of("stock"), all -> !all.isEmpty())
        .get(0);
  }

  @ParameterizedTest
  @CsvSource({
    "memberlist.discovery.hostname=stock_1,   127.0.0.1, true",
    "memberlist.discovery.hostname=host:8080, 127.0.0.1, true",
    "memberlist.discovery.hostname=0.0.0.0,   127.0.0.1, true",
    "memberlist.discovery.hostname=,          127.0.0.1, false",
    "memberlist.discovery.hostname=::1,       [::1],     false",
    "memberlist.discovery.service-id=,        127.0.0.1, false",
    "server.address=127.0.0.5,                127.0.0.5, false"
  })
  void itCanBeCalledWhateverItsHostIsSetTo(
      String property, String host, boolean warns, CapturedOutput log) {
    runner
        .withPropertyValues(property)
        .run(context -> assertThat(instance(context).getHost()).isEqualTo(host));

    assertThat(log.getAll().lines().filter(line -> line.contains("'" + property.split("=")[0])))
        .hasSize(warns ? 1 : 0);
  }

  @Test
  void oneLineNamesThePropertyIfItCannotBeCalled(CapturedOutput log) {
    runner
        .withPropertyValues("local.server.port=0")
        .withBean("servletContext", Object.class)
        .run(AnnouncementTest::ready);
    runner.withPropertyValues("spring.application.name=my_stock").run(AnnouncementTest::ready);

    assertThat(log.getAll())
        .containsOnlyOnce("set 'memberlist.discovery.port'")
        .containsOnlyOnce("'memberlist.discovery.service-id'");
  }

  @ParameterizedTest
  @CsvSource({
    "spring.application.name=my_shop, 'memberlist.discovery.service-id'",
    "spring.application.name=My Shop, 'memberlist.discovery.service-id'",
    "server.address=127.0.0.1,        'memberlist.discovery.hostname'",
    "local.server.port=0,             'memberlist.discovery.port'"
  })
  void anObstacleToCallsByNameIsAWarningOnlyWithSpringCloud(
      String obstacle, String remedy, CapturedOutput log) {
    // The node has no seeds, so it sends nothing to the address that it advertises.
    var withCloud =
        runner
            .withPropertyValues(obstacle, "memberlist.advertise-addr=192.0.2.1")
            .withBean("servletContext", Object.class);
    var withoutCloud =
        withCloud.withClassLoader(new FilteredClassLoader("org.springframework.cloud"));

    withoutCloud.run(AnnouncementTest::ready);
    assertThat(log.getAll()).doesNotContain("WARN");
    withCloud.run(AnnouncementTest::ready);

    assertThat(log.getAll().lines().filter(line -> line.contains(remedy)))
        .satisfiesExactly(
            line -> assertThat(line).contains("INFO"), line -> assertThat(line).contains("WARN"));
  }

  @Test
  void theAdviceToChangeTheServiceIdWarnsOfARollingRestart(CapturedOutput log) {
    runner.withPropertyValues("spring.application.name=my_stock").run(AnnouncementTest::ready);

    assertThat(log.getAll().lines().filter(line -> line.contains("service-id")))
        .singleElement(STRING)
        .contains("Stop all instances", "every job twice");
  }

  @ParameterizedTest
  @CsvSource({
    "server.ssl.bundle=web, management.server.ssl.enabled=false, http",
    "server.ssl.bundle=web, unrelated=1,",
    "unrelated=1, management.server.ssl.bundle=web, https"
  })
  void theActuatorsSchemeIsAnnouncedWhereItDiffers(String web, String actuator, String scheme) {
    runner
        .withPropertyValues("local.management.port=81", web, actuator)
        .run(context ->
            assertThat(instance(context).getMetadata().get("management.scheme")).isEqualTo(scheme));
  }

  @Test
  void tagsThatFillAllRoomStillStart(CapturedOutput log) {
    var secure = runner.withPropertyValues("local.management.port=81", "server.ssl.bundle=web");
    secure.run(first -> {
      var full = new HashMap<>(tags(first));
      full.put("big", "");
      while (Tags.encode(full).length < 512) {
        full.merge("big", "x", String::concat);
      }
      secure
          .withPropertyValues(
              "management.server.ssl.enabled=false", "memberlist.tags.big=" + full.get("big"))
          .run(second -> assertThat(tags(second)).containsKey("big"));
    });

    assertThat(log.getAll()).containsOnlyOnce("Tag 'boot.mgmt.scheme' is not announced");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTagThatIsTooLongHidesNoLaterChangeOfReadiness(boolean updates, CapturedOutput log) {
    runner
        .withPropertyValues("memberlist.tags.tenants=few")
        .run(context -> {
          ready(context);
          await().until(() -> !tags(context).containsKey("boot.up"));
          var node = context.getBean(Memberlist.class);
          context.getBean(NodeTags.class).put("tenants", "x".repeat(600));
          if (updates) {
            assertThatThrownBy(() -> node.updateNode(Duration.ZERO))
                .isInstanceOf(NodeMetadataException.class);
          }

          AvailabilityChangeEvent.publish(
              context.getSourceApplicationContext(), ReadinessState.REFUSING_TRAFFIC);

          await().until(() -> tags(context).containsKey("boot.up"));
          assertThat(tags(context)).containsEntry("tenants", "few");
        });

    assertThat(log.getAll().lines().filter(line -> line.contains("tags are undone")))
        .hasSize(updates ? 0 : 1);
  }

  @Test
  void aTagWithoutValueIsRefusedAtOnceButOneThatIsTooLongMayStillGetRoom() {
    runner
        .withPropertyValues("memberlist.tags.old=" + "x".repeat(300))
        .run(context -> {
          var tags = context.getBean(NodeTags.class);
          assertThatThrownBy(() -> tags.put("tenants", null))
              .hasMessageContainingAll("'tenants'", "remove");

          tags.put("new", "y".repeat(300));
          tags.remove("old");
          context.getBean(Memberlist.class).updateNode(Duration.ZERO);

          assertThat(tags(context)).containsKey("new").doesNotContainKeys("old", "tenants");
        });
  }

  @Test
  void aRefreshAnnouncesWhatItChanged(CapturedOutput log) {
    var source = new HashMap<String, Object>();
    source.putAll(Map.of("memberlist.tags.version", "1", "memberlist.tags.old", "x"));
    runner
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("refreshed", source)))
        .run(context -> {
          context.getBean(NodeTags.class).put("from-code", "kept");
          source.remove("memberlist.tags.old");
          source.putAll(Map.of("memberlist.tags.version", "2", "memberlist.discovery.zone", "b"));
          context.publishEvent(new EnvironmentChangeEvent(Set.of()));
          var expected = Map.of("version", "2", "zone", "b", "from-code", "kept");
          await().until(() -> instance(context).getMetadata().equals(expected));

          source.put("memberlist.tags.version", "3".repeat(512));
          source.put("memberlist.discovery.zone", "c".repeat(512));
          context.publishEvent(new EnvironmentChangeEvent(Set.of()));
          assertThat(context.getBean(NodeTags.class).all()).containsAllEntriesOf(expected);
          assertThat(log.getAll())
              .contains("'memberlist.tags' are ignored", "'memberlist.discovery' is not");
        });
  }

  /** Answers as Eureka's registry does. */
  static class LikeEureka extends NoServiceRegistry {
    private String override = "UNKNOWN";

    @Override
    public void setStatus(OtherRegistration registration, String status) {
      override = status.equals("CANCEL_OVERRIDE") ? "UNKNOWN" : status;
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> T getStatus(OtherRegistration registration) {
      return (T) Map.of("status", "DOWN", "overriddenStatus", override);
    }
  }

  @Test
  void bothRegistriesHaveTheSameStatusWhereverItIsSet() {
    var server = new LikeEureka();
    var registration = new OtherRegistration();
    runner
        .withConfiguration(AutoConfigurations.of(LateRegistry.class))
        .withBean(Supplied.class, () -> new Supplied(server, registration))
        .run(context -> {
          ready(context);
          var ours = context.getBean(MemberlistServiceRegistry.class);
          var own = context.getBean(MemberlistRegistration.class);
          assertThat(tags(context)).containsEntry("boot.alias", "192.0.2.1:80");

          context.getBean(LikeEureka.class).setStatus(registration, "OUT_OF_SERVICE");
          assertThat(ours.<String>getStatus(own)).isEqualTo("OUT_OF_SERVICE");

          server.setStatus(registration, "CANCEL_OVERRIDE");
          context.publishEvent(new HeartbeatEvent(server, 1));
          assertThat(ours.<String>getStatus(own)).isEqualTo("UP");

          ours.setStatus(own, "OUT_OF_SERVICE");
          assertThat(server.override).isEqualTo("OUT_OF_SERVICE");
        });
  }

  record Supplied(LikeEureka registry, OtherRegistration registration) {}

  @AutoConfiguration(after = MemberlistInstancesAutoConfiguration.class)
  static class LateRegistry {
    @Bean
    LikeEureka otherServiceRegistry(Supplied supplied) {
      return supplied.registry();
    }

    @Bean
    OtherRegistration otherRegistration(Supplied supplied) {
      return supplied.registration();
    }
  }

  @Test
  void aStartedApplicationKnowsTheServicesOfASlowSeed() {
    var offer = Peers.metadata(Tags.encode(Map.of("boot.app", "billing", "boot.port", "81")));
    var seed = peers.start("seed", config -> config.delegate(offer));
    runner
        .withPropertyValues("memberlist.discovery.join-wait=1m")
        .withBean(
            SeedProvider.class,
            () ->
                () -> {
                  await().pollDelay(100, TimeUnit.MILLISECONDS).until(() -> true);
                  return List.of(seed.localNode().addressText());
                })
        .run(context -> assertThat(context.getBean(Instances.class).of("billing")).hasSize(1));
  }

  @Test
  void aSeedThatRefusesEndsTheWaitAndASilentOneDelaysItUpToTheLimit(CapturedOutput log)
      throws Exception {
    runner
        .withPropertyValues(
            "memberlist.discovery.join-wait=1m", "memberlist.join.seeds=127.0.0.1:1")
        .run(context -> assertThat(context).hasNotFailed());
    assertThat(log.getAll()).doesNotContain("join-wait");

    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      runner
          .withPropertyValues(
              "memberlist.discovery.join-wait=50ms",
              "memberlist.join.seeds=127.0.0.1:" + silent.getLocalPort())
          .run(context -> assertThat(context).hasNotFailed());
    }
    assertThat(log.getAll()).contains("No seed has answered within 50ms");
  }

  @Configuration(proxyBeanMethods = false)
  static class EarlyCaller {
    @Bean(defaultCandidate = false)
    @LoadBalanced
    RestClient.Builder builder(DiscoveryClient client) {
      client.getInstances("billing");
      client.getServices();
      return RestClient.builder();
    }
  }

  @Test
  void aLookupBeforeTheStartAndAMissingLoadBalancerAreExplained(CapturedOutput log) {
    var without =
        runner.withClassLoader(new FilteredClassLoader("org.springframework.cloud.loadbalancer"));
    without.run(context -> context.getBean(DiscoveryClient.class).getInstances("billing"));
    assertThat(log.getAll()).doesNotContain("A lookup", "spring-cloud-starter-loadbalancer");

    without.withUserConfiguration(EarlyCaller.class).run(context -> {});
    assertThat(log.getAll())
        .containsOnlyOnce("came before the memberlist node has started")
        .containsOnlyOnce("spring-cloud-starter-loadbalancer");
  }

  @Test
  void aPollOfAllServicesIsTooEarlyOnlyWhileItsThreadCreatesBeans(CapturedOutput log) {
    try (var node = Memberlist.of(Config.local().build())) {
      var client =
          new InstancesDiscoveryClient(new Instances(node, Instances.Suspects.FALLBACK, false), 0);

      CompletableFuture.runAsync(client::getServices, task -> new Thread(task).start()).join();
      var created = new Instances(node, Instances.Suspects.FALLBACK, false);
      created.afterSingletonsInstantiated();
      new InstancesDiscoveryClient(created, 0).getServices();
      assertThat(log.getAll()).doesNotContain("A lookup");

      client.getServices();
      assertThat(log.getAll()).contains("A lookup of all services came before");
    }
  }
}
