package io.memberlist.spring.internal.node.tags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.CoordinatorGrantedEvent;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.cluster.RunOnCoordinator;
import io.memberlist.spring.internal.cache.MemberlistCacheEvictionAutoConfiguration;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorAutoConfiguration;
import io.memberlist.spring.internal.node.NodeDecorator;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipAutoConfiguration;
import io.memberlist.spring.internal.request.MemberlistRequestsAutoConfiguration;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.test.VirtualCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.scheduling.annotation.Scheduled;

/** The ways to deploy and wire an application. Each starts with the right tags, or is refused. */
public class InstancesTest {

  private static final String NAME = "spring.application.name=shop";
  private static final String POD = "spring.main.cloud-platform=kubernetes";
  private static final String LOCALHOST = "memberlist.join.seeds=localhost:7946";
  private static final String SERVICE = "memberlist.join.seeds=10.0.0.9";
  private static final String UNREGISTERED = "memberlist.discovery.register=false";
  private static final String LONG_TAGS = "memberlist.tags.notes=" + "x".repeat(490);
  private static final String EVICTION = "memberlist.cache-eviction.enabled=true";
  private static final String[] IDENTITY = {"boot.app", "boot.since", "boot.life"};

  static class Members {}

  public static class Jobs {
    @Scheduled(cron = "0 0 0 1 1 *")
    @RunOnCoordinator
    public void bill() {}
  }

  record Elected(MemberlistCoordinator coordinator) {}

  record Owning(Ownership ownership) {}

  record Asking(ClusterRequests requests) {}

  record Publishing(ClusterEventPublisher publisher) {}

  @ClusterEvent("instances-test")
  record Changed() {}

  static class Listening {
    @EventListener
    void on(Changed event) {}
  }

  static class Auditing {
    @EventListener
    void on(ApplicationEvent any) {}
  }

  static class Granted {
    @EventListener
    void on(CoordinatorGrantedEvent event) {}
  }

  @Lazy
  record LazyAsking(ClusterRequests requests) {}

  @Lazy
  record LazyOwning(Ownership ownership) {}

  @Lazy
  record LazyPublishing(ClusterEventPublisher publisher) {}

  static class Caching {
    @Bean
    CacheManager cacheManager() {
      return new ConcurrentMapCacheManager("prices");
    }
  }

  static class OwnConfig {
    @Bean
    Config config() {
      return Config.lan().name("own").bindAddr("127.0.0.1").build();
    }
  }

  static class OwnTags implements Delegate {
    @Override
    public byte[] nodeMeta(int limit) {
      return Tags.encode(Map.of("rack", "r7"));
    }
  }

  static class OwnMetadata implements Delegate {
    @Override
    public byte[] nodeMeta(int limit) {
      return "{}".getBytes(StandardCharsets.UTF_8);
    }
  }

  static class CustomizersDelegate implements MemberlistConfigCustomizer {
    @Override
    public void customize(Config.Builder builder) {
      builder.delegate(new OwnTags());
    }
  }

  static class OwnNode {
    @Bean
    Memberlist node(VirtualCluster cluster) {
      var node = cluster.add(Config.lan().name("own").bindAddr("127.0.0.1").build()).memberlist();
      node.start();
      return node;
    }
  }

  static class OwnNodeWithTags {
    @Bean
    Memberlist node(VirtualCluster cluster, NodeTags tags) {
      var delegate =
          new Delegate() {
            @Override
            public byte[] nodeMeta(int limit) {
              return Tags.encode(tags.all());
            }
          };
      var node =
          cluster
              .add(Config.lan().name("own").bindAddr("127.0.0.1").delegate(delegate).build())
              .memberlist();
      node.start();
      return node;
    }
  }

  /** An application, with the text of its refusal, or else with all the tags that it announces. */
  record Row(
      String name, List<Class<?>> beans, List<String> settings, String refusal, List<String> tags) {

    Row with(String... properties) {
      return new Row(name, beans, List.of(properties), refusal, tags);
    }

    Row isRefused(String text) {
      return new Row(name, beans, settings, text, null);
    }

    Row announces(String... more) {
      return new Row(
          name,
          beans,
          settings,
          null,
          Stream.concat(Stream.of(IDENTITY), Stream.of(more)).toList());
    }

    Row announcesOnly(String... all) {
      return new Row(name, beans, settings, null, List.of(all));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static Row row(String name, Class<?>... beans) {
    return new Row(name, List.of(beans), List.of(NAME), null, null);
  }

  static Stream<Row> wirings() {
    return Stream.of(
        row("jobs with a Config bean", Jobs.class, OwnConfig.class).announces(),
        row("jobs with a delegate's tags", Jobs.class, OwnTags.class).announces("rack"),
        row("jobs with a customizer's delegate", Jobs.class, CustomizersDelegate.class)
            .announces("rack"),
        row("requests with a Config bean", Asking.class, OwnConfig.class).announces(),
        row("events with a Config bean", Listening.class, OwnConfig.class).announces(),
        row("listed caches with a Config bean", Caching.class, OwnConfig.class)
            .with(NAME, EVICTION, "memberlist.cache-eviction.caches=prices")
            .announces("boot.caches"),
        row("caches that are not listed", Caching.class, OwnConfig.class)
            .with(NAME, EVICTION)
            .announces(),
        row("jobs with other metadata", Jobs.class, OwnMetadata.class).isRefused("Tags.encode"),
        row("jobs with an own node", Jobs.class, OwnNode.class).isRefused("nodeTags.all()"),
        row("jobs with an own node that announces the tags", Jobs.class, OwnNodeWithTags.class)
            .announces(),
        row("jobs with long tags, unregistered", Jobs.class)
            .with(NAME, UNREGISTERED, LONG_TAGS)
            .isRefused("512"),
        row("tags that leave no room for the life", Members.class)
            .with(NAME, "memberlist.tags.notes=" + "x".repeat(445))
            .isRefused("512"),
        row("a listener of all events", Auditing.class, OwnConfig.class).announcesOnly(),
        row("membership with a Config bean", OwnConfig.class).announcesOnly(),
        row("membership with a delegate's tags", OwnTags.class).announcesOnly("rack"),
        row("membership with other metadata", OwnMetadata.class).announcesOnly(),
        row("membership with an own node", OwnNode.class).announcesOnly(),
        row("membership with long tags, unregistered", Members.class)
            .with(NAME, UNREGISTERED, LONG_TAGS)
            .announcesOnly("notes"),
        row("ownership with other metadata", Owning.class, OwnMetadata.class).announcesOnly());
  }

  static Stream<Row> deployments() {
    var name = "memberlist.discovery.service-id=application";
    var none = "memberlist.join.seeds=none";
    var features =
        Stream.of(
                Jobs.class,
                Granted.class,
                LazyAsking.class,
                LazyOwning.class,
                LazyPublishing.class,
                Elected.class,
                Owning.class,
                Asking.class,
                Publishing.class,
                Listening.class)
            .flatMap(each ->
                Stream.of(
                    row(each.getSimpleName() + " without a name", each)
                        .with(SERVICE)
                        .isRefused(name),
                    row(each.getSimpleName() + " in a pod", each).with(NAME, POD).isRefused(none)));
    return Stream.concat(
        features,
        Stream.of(
            row("caches without a name", Caching.class).with(SERVICE, EVICTION).isRefused(name),
            row("jobs with the old name", Jobs.class).with(SERVICE, name),
            row("jobs without a name or seeds", Jobs.class).with(),
            row("jobs without a name, alone", Jobs.class).with(none),
            row("membership without a name", Members.class).with(SERVICE),
            row("jobs in a pod, with localhost", Jobs.class)
                .with(NAME, POD, LOCALHOST)
                .isRefused(none),
            row("jobs in a pod, alone", Jobs.class).with(NAME, POD, none),
            row("jobs in a pod, with a service", Jobs.class).with(NAME, POD, SERVICE),
            row("jobs in a pod, with a sidecar", Jobs.class)
                .with(NAME, POD, "memberlist.join.seeds=localhost:7950"),
            row("jobs in a pod, in a test", Jobs.class)
                .with(
                    POD,
                    "org.springframework.boot.test.context.SpringBootTestContextBootstrapper=true"),
            row("jobs in a pod, before the node starts", Jobs.class)
                .with(NAME, POD, "memberlist.auto-startup=false"),
            row("a listener of all events in a pod", Auditing.class).with(POD, LOCALHOST),
            row("membership in a pod", Members.class).with(NAME, POD, LOCALHOST),
            row("jobs on a laptop", Jobs.class).with(NAME, LOCALHOST),
            row("jobs on a first host", Jobs.class)));
  }

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(1).started();

  /** Returns an application that knows nothing of this test, or of the machine's variables. */
  private ApplicationContextRunner application(Row row) {
    return new ApplicationContextRunner()
        .withClassLoader(new FilteredClassLoader("org.junit.platform.launcher"))
        .withInitializer(context ->
            context
                .getEnvironment()
                .getPropertySources()
                .remove(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME))
        .withConfiguration(
            AutoConfigurations.of(
                MemberlistAutoConfiguration.class,
                MemberlistCoordinatorAutoConfiguration.class,
                MemberlistOwnershipAutoConfiguration.class,
                MemberlistClusterEventsAutoConfiguration.class,
                MemberlistRequestsAutoConfiguration.class,
                MemberlistCacheEvictionAutoConfiguration.class))
        .withBean(VirtualCluster.class, () -> cluster, bean -> bean.setDestroyMethodName(""))
        .withBean(NodeDecorator.class, () -> real -> cluster.add(real.config()).memberlist())
        .withUserConfiguration(row.beans.toArray(Class<?>[]::new))
        .withPropertyValues(
            "memberlist.trusted-network=true",
            "memberlist.leave.enabled=false",
            "memberlist.name=one")
        .withPropertyValues(row.settings.toArray(String[]::new));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource({"wirings", "deployments"})
  void anApplicationStartsWithItsTagsOrIsRefused(Row row) {
    application(row)
        .run(context -> {
          if (row.refusal != null) {
            assertThat(context).getFailure().hasStackTraceContaining(row.refusal);
            return;
          }
          assertThat(context).hasNotFailed();
          if (row.tags != null) {
            assertThat(context.getBean(Memberlist.class).localNode().tags().keySet())
                .containsExactlyInAnyOrderElementsOf(row.tags);
          }
        });
  }

  @Test
  void theNameIsReadOnce() {
    application(row("renamed", Members.class))
        .run(context -> {
          TestPropertyValues.of("spring.application.name=other").applyTo(context.getEnvironment());
          var node = context.getBean(Memberlist.class);

          node.shutdown();
          node.start();

          assertThat(node.localNode().tags()).containsEntry("boot.app", "shop");
        });
  }

  @Test
  void noneIsNoSeed() {
    application(row("alone", Jobs.class).with("memberlist.join.seeds=none"))
        .run(context -> assertThat(context.getBean(Seeds.class).any()).isFalse());
  }

  @Test
  void aFeatureThatIsFirstUsedLaterAddsTheTagsThen() {
    application(row("late", OwnConfig.class))
        .run(context -> {
          context.getBean(MemberlistCoordinator.class).runOnce("report", Instant.EPOCH, () -> {});
          cluster.advance(Duration.ofSeconds(1));

          assertThat(context.getBean(Memberlist.class).localNode().tags())
              .containsOnlyKeys(IDENTITY);
        });
  }

  @Test
  void orIsRefusedAtThatCall() {
    application(row("late", OwnMetadata.class))
        .run(context -> {
          var coordinator = context.getBean(MemberlistCoordinator.class);

          assertThatThrownBy(coordinator::isCoordinator).isInstanceOf(IdentityException.class);
          assertThat(coordinator.jobs()).isEmpty();
        });
  }
}
