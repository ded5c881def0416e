package io.memberlist.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.spring.autoconfigure.CheckedProperties;
import io.memberlist.spring.autoconfigure.EventQueue;
import io.memberlist.spring.autoconfigure.JoinBoard;
import io.memberlist.spring.autoconfigure.KeyringFile;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.MemberlistDiscoveryProperties;
import io.memberlist.spring.autoconfigure.MemberlistEventPublisher;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.autoconfigure.MemberlistShutdownLifecycle;
import io.memberlist.spring.autoconfigure.MemberlistWebServerPorts;
import io.memberlist.spring.autoconfigure.NodeDecorator;
import io.memberlist.spring.autoconfigure.NodeMessages;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.autoconfigure.PeersFile;
import io.memberlist.spring.autoconfigure.Seeds;
import io.memberlist.spring.autoconfigure.actuate.MemberlistEndpoint;
import io.memberlist.spring.autoconfigure.actuate.MemberlistEndpointWebExtension;
import io.memberlist.spring.autoconfigure.announce.ServiceAnnouncement;
import io.memberlist.spring.autoconfigure.cluster.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.autoconfigure.cluster.MemberlistCacheEvictionProperties;
import io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.autoconfigure.cluster.MemberlistClusterEventsProperties;
import io.memberlist.spring.autoconfigure.cluster.MemberlistCoordinatorProperties;
import io.memberlist.spring.cluster.CacheEvictions;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ClusterEventTypes;
import io.memberlist.spring.cluster.ClusterEvents;
import io.memberlist.spring.cluster.JacksonClusterEventCodec;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinatorPostProcessor;
import io.memberlist.spring.discovery.Heartbeats;
import io.memberlist.spring.discovery.Instances;
import io.memberlist.spring.discovery.MemberlistDiscoveryClient;
import io.memberlist.spring.discovery.MemberlistReactiveDiscoveryClient;
import io.memberlist.spring.discovery.MemberlistRegistration;
import io.memberlist.spring.discovery.MemberlistServiceRegistry;
import io.memberlist.spring.discovery.ServiceTags;
import io.memberlist.spring.test.TestApplication;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.info.InfoContributor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** What applications inject, define and exclude goes on to work when the starter changes inside. */
@SuppressWarnings("deprecation")
class CompatibilityTest {

  private static final String OURS = "io.memberlist.spring.autoconfigure.";

  private static final List<Class<?>> INJECTED =
      List.of(
          Memberlist.class,
          Config.class,
          MemberlistProperties.class,
          MemberlistDiscoveryProperties.class,
          MemberlistClusterEventsProperties.class,
          MemberlistCoordinatorProperties.class,
          MemberlistCacheEvictionProperties.class,
          MemberlistConnectionDetails.class,
          MemberlistEventPublisher.class,
          MemberlistLifecycle.class,
          MemberlistShutdownLifecycle.class,
          Seeds.class,
          NodeTags.class,
          EventQueue.class,
          JoinBoard.class,
          PeersFile.class,
          KeyringFile.class,
          NodeDecorator.class,
          NodeMessages.class,
          ServiceAnnouncement.class,
          MemberlistWebServerPorts.class,
          MemberlistEndpoint.class,
          MemberlistEndpointWebExtension.class,
          CacheEvictions.class,
          ClusterEventPublisher.class,
          ClusterEvents.class,
          ClusterEventTypes.class,
          ClusterEventCodec.class,
          JacksonClusterEventCodec.class,
          MemberlistCoordinator.class,
          RunOnCoordinatorPostProcessor.class,
          Instances.class,
          Heartbeats.class,
          Registration.class,
          MemberlistRegistration.class,
          MemberlistServiceRegistry.class,
          MemberlistDiscoveryClient.class,
          MemberlistReactiveDiscoveryClient.class);

  private static final Map<String, Class<?>> NAMED =
      Map.of(
          "memberlist", Memberlist.class,
          "memberlistConfig", Config.class,
          "memberlistEventPublisher", MemberlistEventPublisher.class,
          "memberlistLifecycle", MemberlistLifecycle.class,
          "memberlistShutdownLifecycle", MemberlistShutdownLifecycle.class,
          "memberlistHealthContributor", HealthContributor.class,
          "memberlistInfoContributor", InfoContributor.class,
          "memberlistSanitizingFunction", SanitizingFunction.class,
          "memberlistObservation", NodeDecorator.class,
          "memberlistMetrics", Object.class);

  @Test
  void theBeansOfOldCanBeInjected(@TempDir Path folder) throws Exception {
    var keys = Files.writeString(folder.resolve("keys.json"), "[\"MDEyMzQ1Njc4OWFiY2RlZg==\"]");
    try (var application =
        TestApplication.start(
            List.of(Caches.class),
            "memberlist.cache-eviction.enabled=true",
            "memberlist.cache-eviction.caches=a",
            "memberlist.rejoin.peers-file=" + folder.resolve("peers"),
            "memberlist.encryption.keyring-file=" + keys,
            "management.info.memberlist.enabled=true")) {
      var context = application.context();

      assertThat(INJECTED).allSatisfy(type -> assertThat(context.getBean(type)).isNotNull());
      assertThat(NAMED)
          .allSatisfy((name, type) -> assertThat(context.getBean(name)).isInstanceOf(type));
      assertThat(context.getBeansOfType(CheckedProperties.class)).hasSizeGreaterThan(3);
    }
  }

  @Test
  void portsThatAnApplicationReportsAreAnnounced() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withPropertyValues("memberlist.standalone=true")
        .run(
            context -> {
              var announcement = context.getBean(ServiceAnnouncement.class);
              announcement.webServerListens(8081);
              announcement.managementServerListens(9091);

              assertThat(Tags.decode(context.getBean(Memberlist.class).localNode().meta()))
                  .containsEntry(ServiceTags.PORT, "8081")
                  .containsEntry(ServiceTags.MANAGEMENT_PORT, "9091");
            });
  }

  @Configuration(proxyBeanMethods = false)
  static class Caches {
    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager();
    }
  }

  @Test
  void ownBeansReplaceThoseOfTheStarter() {
    try (var application = TestApplication.start(List.of(Own.class))) {
      var context = application.context();

      for (var method : Own.class.getDeclaredMethods()) {
        if (method.isAnnotationPresent(Bean.class)) {
          assertThat(context.getBeanNamesForType(method.getReturnType()))
              .containsExactly(method.getName());
        }
      }
    }
  }

  /** Everything that has a public constructor. */
  @Configuration(proxyBeanMethods = false)
  static class Own {
    @Bean
    EventQueue ownQueue(MemberlistProperties properties) {
      return new EventQueue(properties);
    }

    @Bean
    ServiceAnnouncement ownAnnouncement(
        MemberlistDiscoveryProperties properties,
        NodeTags tags,
        ObjectProvider<Memberlist> memberlist,
        ApplicationContext context) {
      return new ServiceAnnouncement(properties, tags, memberlist, context);
    }

    @Bean
    ClusterEventTypes ownTypes() {
      return new ClusterEventTypes(List.of());
    }

    @Bean
    JacksonClusterEventCodec ownCodec() {
      return new JacksonClusterEventCodec(new tools.jackson.databind.json.JsonMapper());
    }

    @Bean
    MemberlistCoordinator ownCoordinator(
        ObjectProvider<Memberlist> memberlist, ApplicationEventPublisher publisher) {
      return new MemberlistCoordinator(
          memberlist::getObject, java.time.Duration.ZERO, 1, publisher);
    }

    @Bean
    static RunOnCoordinatorPostProcessor ownPostProcessor(
        ObjectProvider<MemberlistCoordinator> coordinator) {
      return new RunOnCoordinatorPostProcessor(coordinator::getObject);
    }

    @Bean
    Instances ownInstances(Memberlist memberlist) {
      return new Instances(memberlist, Instances.Suspects.INCLUDE);
    }

    @Bean
    Heartbeats ownHeartbeats(Instances instances, ApplicationEventPublisher publisher) {
      return new Heartbeats(instances, publisher, "own");
    }

    @Bean
    MemberlistDiscoveryClient ownClient(Instances instances) {
      return new MemberlistDiscoveryClient(instances, 0);
    }

    @Bean
    MemberlistReactiveDiscoveryClient ownReactiveClient(Instances instances) {
      return new MemberlistReactiveDiscoveryClient(instances, 0);
    }
  }

  /** What each auto-configuration of old made, so what is missing without it. */
  private static final Map<String, Class<?>> AUTO_CONFIGURATIONS =
      Map.ofEntries(
          Map.entry("MemberlistWebServerAutoConfiguration", MemberlistWebServerPorts.class),
          Map.entry("actuate.MemberlistEndpointAutoConfiguration", MemberlistEndpoint.class),
          Map.entry("actuate.MemberlistInfoContributorAutoConfiguration", InfoContributor.class),
          Map.entry("actuate.MemberlistSanitizingAutoConfiguration", SanitizingFunction.class),
          Map.entry("cloud.MemberlistLoadBalancerAutoConfiguration", Void.class),
          Map.entry(
              "cloud.MemberlistReactiveDiscoveryClientAutoConfiguration",
              MemberlistReactiveDiscoveryClient.class),
          Map.entry("cluster.MemberlistCacheEvictionAutoConfiguration", CacheEvictions.class),
          Map.entry("cluster.MemberlistCoordinatorAutoConfiguration", MemberlistCoordinator.class),
          Map.entry("health.MemberlistHealthContributorAutoConfiguration", Void.class),
          Map.entry("metrics.MemberlistMetricsAutoConfiguration", Void.class),
          Map.entry("observation.MemberlistObservationAutoConfiguration", NodeDecorator.class));

  @Test
  void autoConfigurationsOfOldCanBeExcludedByNameAndClass() {
    var names = AUTO_CONFIGURATIONS.keySet().stream().map(OURS::concat).toList();
    try (var application =
        TestApplication.start(
            List.of(Caches.class),
            "memberlist.cache-eviction.enabled=true",
            "memberlist.cache-eviction.caches=a",
            "management.info.memberlist.enabled=true",
            "spring.autoconfigure.exclude=" + String.join(",", names))) {
      var context = application.context();

      assertThat(names).allSatisfy(name -> assertThat(Class.forName(name)).isPublic());
      var left = new ArrayList<>();
      AUTO_CONFIGURATIONS.values().stream()
          .flatMap(type -> List.of(context.getBeanNamesForType(type)).stream())
          .filter(name -> name.startsWith("memberlist"))
          .forEach(left::add);
      assertThat(left).isEmpty();
      assertThat(context.getBean(MemberlistDiscoveryClient.class)).isNotNull();
      assertThat(context.getBean(ClusterEvents.class)).isNotNull();
    }
  }

  /** As tests of applications do. */
  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({
    MemberlistAutoConfiguration.class,
    MemberlistCacheEvictionAutoConfiguration.class
  })
  static class Slice {}

  @Test
  void autoConfigurationsOfOldCanBeImportedAlone() {
    new ApplicationContextRunner()
        .withUserConfiguration(Slice.class, Caches.class)
        .withPropertyValues(
            "memberlist.standalone=true",
            "memberlist.cache-eviction.enabled=true",
            "memberlist.cache-eviction.caches=a")
        .run(context -> assertThat(context).hasSingleBean(CacheEvictions.class));
  }

  @Test
  void anAutoConfigurationOfOldBringsTheOneThatItIsAPartOf() {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(type(OURS + "MemberlistWebServerAutoConfiguration")))
        .withPropertyValues("memberlist.standalone=true")
        .run(context -> assertThat(context).hasSingleBean(Memberlist.class));
  }

  @Test
  void autoConfigurationsOfOldCanBeNamedInTests() {
    var all = AUTO_CONFIGURATIONS.keySet().stream().map(OURS::concat).map(CompatibilityTest::type);

    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(all.toArray(Class<?>[]::new)))
        .withConfiguration(AutoConfigurations.of(MemberlistAutoConfiguration.class))
        .withPropertyValues("memberlist.standalone=true")
        .run(context -> assertThat(context).hasSingleBean(ClusterEvents.class));
  }

  @Test
  void anExcludedAutoConfigurationIsNotBroughtBackByItsPartsOfOld() {
    try (var application =
        TestApplication.start(
            List.of(Caches.class),
            "spring.autoconfigure.exclude="
                + MemberlistClusterEventsAutoConfiguration.class.getName())) {
      assertThat(application.context().getBeanNamesForType(ClusterEvents.class)).isEmpty();
    }
  }

  private static Class<?> type(String name) {
    try {
      return Class.forName(name);
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
  }
}
