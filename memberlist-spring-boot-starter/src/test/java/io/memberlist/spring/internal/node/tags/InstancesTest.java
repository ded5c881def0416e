package io.memberlist.spring.internal.node.tags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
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
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.memberlist.test.VirtualCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * The ways to deploy and wire an application. Each is refused, or starts with the right tags and
 * does its work once.
 */
@ExtendWith(OutputCaptureExtension.class)
public class InstancesTest {

  private static final String NAME = "spring.application.name=shop";
  private static final String POD = "spring.main.cloud-platform=kubernetes";
  private static final String LOCALHOST = "memberlist.join.seeds=localhost:7946";
  private static final String SERVICE = "memberlist.join.seeds=10.0.0.9";
  private static final String UNREGISTERED = "memberlist.discovery.register=false";
  private static final String LONG_TAGS = notes(490);
  private static final String EVICTION = "memberlist.cache-eviction.enabled=true";
  private static final String ONE_OFF = "memberlist.keep-alive=false";
  private static final String BUILD = "CI=true";
  private static final String NO_SEEDS = "No seed leads to another instance";
  private static final String NO_NAME = "It has no name of its own";
  private static final String[] IDENTITY = {"boot.app", "boot.since", "boot.life"};

  /** The work that all instances of a row have done. */
  static class Work extends CopyOnWriteArrayList<String> {
    private static final long serialVersionUID = 1L;
  }

  /** A bean with work for which the test gives the signal, once the cluster has settled. */
  interface Signalled {
    void signal(Work work, boolean first);
  }

  /** Has no feature, so its work is to see the first instance. */
  record Members(Memberlist node) implements Signalled {
    @Override
    public void signal(Work work, boolean first) {
      if (!first && node.node("one").isPresent()) {
        work.add("seen");
      }
    }
  }

  @EnableScheduling
  public static class Jobs {
    @Autowired Work work;

    @Scheduled(fixedDelayString = "24h")
    @RunOnCoordinator
    public void bill() {
      work.add("billed");
    }
  }

  public static class Billing {
    @Autowired Work work;

    @Scheduled(cron = "0 0 0 30 2 *")
    @RunOnCoordinator
    public void bill() {
      work.add("billed");
    }
  }

  /** Calls a job as soon as it has started, as a runner does. */
  record Calling(Billing billing) implements ApplicationListener<ContextRefreshedEvent> {
    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
      billing.bill();
    }
  }

  record Elected(MemberlistCoordinator coordinator) implements Signalled {
    @Override
    public void signal(Work work, boolean first) {
      coordinator.runOnce("report", Instant.EPOCH, () -> work.add("reported"));
    }
  }

  record Owning(Ownership ownership) implements Signalled {
    @Override
    public void signal(Work work, boolean first) {
      if (ownership.isMine("acme")) {
        work.add("owned");
      }
    }
  }

  /** Creates its job only when that fires, as Quartz does. */
  record LikeQuartz(AutowireCapableBeanFactory beans) implements Signalled {
    @Override
    public void signal(Work work, boolean first) {
      beans.createBean(Elected.class).signal(work, first);
    }
  }

  record ProvidedCoordinator(ObjectProvider<MemberlistCoordinator> provider) implements Signalled {
    @Override
    public void signal(Work work, boolean first) {
      new Elected(provider.getObject()).signal(work, first);
    }
  }

  record LazyCoordinator(@Lazy MemberlistCoordinator coordinator) implements Signalled {
    @Override
    public void signal(Work work, boolean first) {
      new Elected(coordinator).signal(work, first);
    }
  }

  /** Looks the coordinator up, and then has its node start a second time, as after a failure. */
  record Restarting(ApplicationContext context) implements Signalled {
    @Override
    public void signal(Work work, boolean first) {
      var coordinator = context.getBean(MemberlistCoordinator.class);
      var unused = coordinator.current();
      context.getBean(Memberlist.class).shutdown();
      context.getBean(Memberlist.class).start();
      new Elected(coordinator).signal(work, first);
    }
  }

  @ClusterRequest("instances-test")
  record Ping() implements Question<Void> {}

  record Asking(ClusterRequests requests, Memberlist node, Work work) implements Signalled {
    @Override
    public void signal(Work work, boolean first) {
      if (!first) {
        var unused = requests.ask(node.node("one").orElseThrow(), new Ping());
      }
    }

    @ClusterRequestHandler
    void answer(Ping request) {
      work.add("answered");
    }
  }

  record Publishing(ClusterEventPublisher publisher) {}

  @ClusterEvent("instances-test")
  record Changed(String by) {}

  record Listening(ApplicationContext context, Memberlist node, Work work) implements Signalled {
    @Override
    public void signal(Work work, boolean first) {
      if (first) {
        context.getBean(ClusterEventPublisher.class).publish(new Changed(node.config().name()));
      }
    }

    @EventListener
    void on(Changed event) {
      if (!event.by.equals(node.config().name())) {
        work.add("heard");
      }
    }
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
    Config config(@Value("${memberlist.name}") String name) {
      return Config.lan().name(name).bindAddr("127.0.0.1").build();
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
    Memberlist node(VirtualCluster cluster, @Value("${memberlist.name}") String name) {
      var node = cluster.add(Config.lan().name(name).bindAddr("127.0.0.1").build()).memberlist();
      node.start();
      return node;
    }
  }

  static class OwnNodeWithTags {
    @Bean
    Memberlist node(
        VirtualCluster cluster, NodeTags tags, @Value("${memberlist.name}") String name) {
      var delegate =
          new Delegate() {
            @Override
            public byte[] nodeMeta(int limit) {
              return Tags.encode(tags.all());
            }
          };
      var node =
          cluster
              .add(Config.lan().name(name).bindAddr("127.0.0.1").delegate(delegate).build())
              .memberlist();
      node.start();
      return node;
    }
  }

  static class OwnNodeThatStartsLater {
    @Bean
    Memberlist node(VirtualCluster cluster) {
      return cluster.add(Config.lan().name("one").bindAddr("127.0.0.1").build()).memberlist();
    }
  }

  static class SeedsInCode implements MemberlistConfigCustomizer {
    @Override
    public void customize(Config.Builder builder) {
      builder.rejoinSeeds(() -> List.of("one"));
    }
  }

  /** An application, and what is expected of it. */
  static final class Row {
    final String name;
    final List<Class<?>> beans;
    List<String> settings = List.of(NAME);
    int instances = 2;
    boolean exitsAtOnce;
    String refusal;
    String warning;
    List<String> tags;

    Row(String name, List<Class<?>> beans) {
      this.name = name;
      this.beans = beans;
    }

    Row with(String... properties) {
      settings = List.of(properties);
      return this;
    }

    Row alone() {
      instances = 1;
      return this;
    }

    Row exitsAtOnce() {
      exitsAtOnce = true;
      return alone();
    }

    Row isRefused(String text) {
      refusal = text;
      return this;
    }

    Row isWarned(String text) {
      warning = text;
      return this;
    }

    Row announces(String... more) {
      tags = Stream.concat(Stream.of(IDENTITY), Stream.of(more)).toList();
      return this;
    }

    Row announcesOnly(String... all) {
      tags = List.of(all);
      return this;
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static Row row(String name, Class<?>... beans) {
    return new Row(name, List.of(beans));
  }

  private static String notes(int length) {
    return "memberlist.tags.notes=" + "x".repeat(length);
  }

  static Stream<Row> wirings() {
    return Stream.of(
        row("jobs with a Config bean", Jobs.class, OwnConfig.class).announces(),
        row("jobs with a delegate's tags", Jobs.class, OwnTags.class).announces("rack"),
        row("jobs with a customizer's delegate", Jobs.class, CustomizersDelegate.class)
            .announces("rack"),
        row("requests with a Config bean", Asking.class, OwnConfig.class).announces(),
        row("events with a Config bean", Listening.class, OwnConfig.class).announces(),
        row("listed caches with a Config bean", Caching.class, OwnConfig.class, Members.class)
            .with(NAME, EVICTION, "memberlist.cache-eviction.caches=prices")
            .announces("boot.caches"),
        row("caches that are not listed", Caching.class, OwnConfig.class, Members.class)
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
            .with(NAME, notes(445))
            .isRefused("512"),
        row("a listener of all events", Auditing.class, OwnConfig.class, Members.class)
            .announcesOnly(),
        row("membership with a Config bean", OwnConfig.class, Members.class).announcesOnly(),
        row("membership with a delegate's tags", OwnTags.class, Members.class)
            .announcesOnly("rack"),
        row("membership with other metadata", OwnMetadata.class, Members.class).announcesOnly(),
        row("membership with an own node", OwnNode.class, Members.class).announcesOnly(),
        row("membership with long tags, unregistered", Members.class)
            .with(NAME, UNREGISTERED, LONG_TAGS)
            .announcesOnly("notes"),
        row("membership with tags that just fit, unregistered", Members.class)
            .with(NAME, UNREGISTERED, notes(433))
            .announces("boot.up", "notes"),
        row("the same with room for all but the life", Members.class)
            .with(NAME, UNREGISTERED, notes(452))
            .announcesOnly("boot.app", "boot.since", "boot.up", "notes"),
        row("jobs with an own node that has not started", Jobs.class, OwnNodeThatStartsLater.class)
            .isRefused("nodeTags.all()"),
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
            row("seeds in code without a name", Jobs.class, SeedsInCode.class)
                .with()
                .isRefused(name),
            row("seeds in code in a pod", Jobs.class, SeedsInCode.class).with(NAME, POD),
            row("an own node without a name", Jobs.class, OwnNodeWithTags.class)
                .with(SERVICE)
                .isRefused(name),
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
            row("a listener of all events in a pod", Auditing.class, Members.class)
                .with(POD, LOCALHOST),
            row("membership in a pod", Members.class).with(NAME, POD, LOCALHOST),
            row("jobs on a laptop", Jobs.class).with(NAME, LOCALHOST),
            row("jobs on a first host", Jobs.class)));
  }

  /** Programs that lack seeds or a name, and that a refusal would harm. */
  static Stream<Row> unrefused() {
    var late =
        Stream.of(
                LikeQuartz.class,
                ProvidedCoordinator.class,
                LazyCoordinator.class,
                Restarting.class)
            .flatMap(each ->
                Stream.of(
                    row(each.getSimpleName() + " in a single pod", each)
                        .with(NAME, POD)
                        .alone()
                        .isWarned(NO_SEEDS),
                    row(each.getSimpleName() + " without a name", each)
                        .with(SERVICE, "memberlist.coordinator.join-wait=0")
                        .alone()
                        .isWarned(NO_NAME)));
    return Stream.concat(
        late,
        Stream.of(
            row("a build in a pod", Jobs.class).with(NAME, POD, BUILD).alone().isWarned(NO_SEEDS),
            row("a late lookup with an own node", ProvidedCoordinator.class, OwnNodeWithTags.class)
                .with(SERVICE, "memberlist.coordinator.join-wait=0")
                .alone()
                .isWarned(NO_NAME),
            row("a build without a name", Jobs.class).with(SERVICE, BUILD).isWarned(NO_NAME),
            row("a pod that is no build", Jobs.class)
                .with(NAME, POD, "CI=false")
                .isRefused("CI=true"),
            row("a one-off pod", Billing.class, Calling.class)
                .with(NAME, POD, ONE_OFF)
                .exitsAtOnce()
                .isWarned(NO_SEEDS),
            row("a one-off run without a name", Billing.class, Calling.class)
                .with(SERVICE, ONE_OFF)
                .exitsAtOnce()
                .isWarned(NO_NAME),
            row("a one-off run", Billing.class, Calling.class).with(NAME, ONE_OFF).exitsAtOnce(),
            row(
                    "a one-off run with an own node",
                    Billing.class,
                    Calling.class,
                    OwnNodeWithTags.class)
                .exitsAtOnce(),
            row("a worker in a pod", Jobs.class)
                .with(NAME, POD, "memberlist.keep-alive=true")
                .isRefused(NO_SEEDS),
            row("jobs on Cloud Foundry", Jobs.class)
                .with(NAME, "spring.main.cloud-platform=cloud_foundry")
                .isRefused(NO_SEEDS),
            row("jobs on Cloud Foundry, with seeds", Jobs.class)
                .with(NAME, "spring.main.cloud-platform=cloud_foundry", SERVICE),
            row("a build on CodeBuild", Jobs.class)
                .with(NAME, "AWS_EXECUTION_ENV=AWS_ECS_EC2", BUILD)
                .alone()
                .isWarned(SpringBootVersion.getVersion().startsWith("3.") ? null : NO_SEEDS)));
  }

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(0).off();
  private final Work work = new Work();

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
        .withBean(Work.class, () -> work)
        .withBean(NodeDecorator.class, () -> real -> cluster.add(real.config()).memberlist())
        .withUserConfiguration(row.beans.toArray(Class<?>[]::new))
        .withPropertyValues(
            "memberlist.trusted-network=true",
            "memberlist.leave.enabled=false",
            "memberlist.name=one")
        .withPropertyValues(row.settings.toArray(String[]::new));
  }

  @Tag("boot")
  @ParameterizedTest(name = "{0}")
  @MethodSource({"wirings", "deployments", "unrefused"})
  void anApplicationIsRefusedOrDoesItsWorkOnce(Row row, CapturedOutput output) throws Exception {
    if (row.refusal != null) {
      application(row)
          .run(context -> assertThat(context).getFailure().hasStackTraceContaining(row.refusal));
      return;
    }
    try (var _ = cluster.advanceWhileWaiting()) {
      application(row)
          .run(first -> {
            assertThat(first).hasNotFailed();
            if (row.tags != null) {
              assertThat(first.getBean(Memberlist.class).localNode().tags().keySet())
                  .containsExactlyInAnyOrderElementsOf(row.tags);
            }
            if (row.instances > 1) {
              application(row)
                  .withPropertyValues("memberlist.name=two")
                  .run(second -> letWork(List.of(first, second)));
            } else if (!row.exitsAtOnce) {
              letWork(List.of(first));
            }
          });
    }

    assertThat(work).hasSize(1);
    assertThat(Stream.of(NO_SEEDS, NO_NAME).filter(output.getAll()::contains))
        .containsExactlyElementsOf(Stream.ofNullable(row.warning).toList());
  }

  /** Joins the instances, and closes none of them before the work is done. */
  private void letWork(List<ApplicationContext> instances) {
    var nodes = instances.stream().map(each -> each.getBean(Memberlist.class)).toList();
    nodes.stream().skip(1).forEach(node -> node.join(List.of("one")));
    cluster.advance(Duration.ofSeconds(10));
    for (var instance : instances) {
      instance
          .getBeanProvider(Signalled.class)
          .forEach(bean -> bean.signal(work, instance == instances.getFirst()));
    }
    await()
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(5))
        .atMost(Duration.ofSeconds(30))
        .until(() -> {
          cluster.advance(Duration.ofMillis(500));
          return !work.isEmpty();
        });
    cluster.advance(Duration.ofSeconds(10));
  }

  @Test
  void aNodeThatStartsLaterIsRefusedOnlyThen() {
    application(row("manual", Jobs.class).with(NAME, POD, "memberlist.auto-startup=false"))
        .run(context ->
            assertThatThrownBy(context.getBean(MemberlistLifecycle.class)::start)
                .hasStackTraceContaining(NO_SEEDS));
  }

  @Test
  void theNameIsReadOnce() {
    application(row("renamed", Members.class))
        .run(context -> {
          TestPropertyValues.of("spring.application.name=other").applyTo(context.getEnvironment());
          var node = context.getBean(Memberlist.class);
          var firstLife = node.localNode().tags().get("boot.life");

          node.shutdown();
          node.start();

          assertThat(Identity.in(context).application()).isEqualTo("shop");
          assertThat(node.localNode().tags())
              .containsEntry("boot.app", "shop")
              .doesNotContainEntry("boot.life", firstLife);
        });
  }

  @Test
  void aChildContextHasTheIdentityOfItsParentsNode() {
    application(row("parent", Members.class))
        .run(parent ->
            application(row("child").with("spring.application.name=admin"))
                .withParent(parent)
                .run(child -> assertThat(Identity.in(child).application()).isEqualTo("shop")));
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
  void soDoesAButtonThatRunsAJob() {
    application(row("late", OwnConfig.class))
        .run(context -> {
          var unused = context.getBean(MemberlistCoordinator.class).runNow("report");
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
