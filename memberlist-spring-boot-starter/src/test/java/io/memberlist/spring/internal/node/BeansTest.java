package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.node.Nodes.await;
import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.event.NodeJoinedEvent;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistKeyException;
import io.memberlist.spring.internal.node.events.EventQueue;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.spring.internal.node.lifecycle.MemberlistShutdownLifecycle;
import io.memberlist.spring.internal.node.tags.ServiceAnnouncement;
import io.memberlist.spring.internal.request.MemberlistRequestsAutoConfiguration;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.test.TestApplication;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.annotation.Order;

/** Which beans there are, how each is replaced. */
@Tag("sockets")
class BeansTest {

  private static final String KEY = key("0123456789abcdef");
  private static final String OTHER_KEY = key("fedcba9876543210");

  private static String key(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
  }

  @Test
  void theBeansOfThePlainCase() {
    runner()
        .run(context -> {
          assertThat(context)
              .hasBean("memberlistConnectionDetails")
              .hasSingleBean(Config.class)
              .hasBean("memberlist")
              .hasBean("memberlistEventPublisher")
              .hasBean("memberlistLifecycle")
              .hasBean("memberlistShutdownLifecycle");
          assertThat(context.getBean(Memberlist.class).status())
              .isEqualTo(Memberlist.Status.RUNNING);
        });
  }

  @Test
  void theApplicationMayTakeTheLikelyNames() {
    runner()
        .withBean("memberlistConfig", MemberlistConfigCustomizer.class, () -> b -> b.label("blue"))
        .withBean("memberlistSeeds", SeedProvider.class, () -> () -> List.of("127.0.0.1:1"))
        .run(context -> {
          assertThat(context.getBean(Memberlist.class).config().label()).isEqualTo("blue");
          assertThat(context.getBean(Seeds.class).get()).containsExactly("127.0.0.1:1");
        });
  }

  /** Each one makes every application start a little later. */
  @Test
  void theirNumberHasNotGrownByMoreThanATenth() {
    try (var application = TestApplication.start()) {
      var beans = application.context().getBeanFactory();
      assertThat(beans.getBeanDefinitionNames())
          .filteredOn(BeansTest::isCounted)
          .filteredOn(
              name -> beans.containsSingleton(name) || !beans.getBeanDefinition(name).isLazyInit())
          .as("40 with Spring Cloud, every endpoint and both versions of Jackson")
          .hasSizeBetween(1, 44);
    }
  }

  @Test
  void beansOfUnusedFeaturesAreNotCreated() {
    try (var application =
        TestApplication.start(
            "management.endpoints.web.exposure.include=health",
            "spring.cloud.discovery.enabled=false")) {
      assertThat(application.context().getBeanFactory().getSingletonNames())
          .filteredOn(BeansTest::isCounted)
          .doesNotContain(
              "memberlistClusterEventTypes",
              "memberlistJacksonClusterEventCodec",
              "memberlistJobScheduler",
              "memberlistSanitizerOfStarter")
          .hasSizeLessThanOrEqualTo(32);
    }
  }

  /**
   * Spring Boot 3.5 needs one more bean, which hands the health checks to its adapter. Its tests
   * also have Jackson 2 beside Jackson 3.
   */
  private static boolean isCounted(String name) {
    return name.startsWith("memberlist")
        && !name.equals("memberlistHealthChecks")
        && !name.equals("memberlistJackson2Mappers");
  }

  @Test
  void switchedOffThereIsNoBeanAtAll() {
    runner()
        .withPropertyValues("memberlist.enabled=false")
        .run(context ->
            assertThat(context.getBeanFactory().getBeanDefinitionNames())
                .noneMatch(name -> name.toLowerCase(Locale.ROOT).contains("memberlist")));
  }

  /** The tests of an application often lack the variables of its deployment. */
  @ParameterizedTest
  @ValueSource(strings = {"ui", "cache-eviction", "cluster-events", "join.jdbc"})
  void switchedOffTheSwitchesOfFeaturesAreNotRead(String feature) {
    var setting = "memberlist." + feature + ".enabled=${SET_ONLY_IN_PRODUCTION}";
    try (var application = TestApplication.start("memberlist.enabled=false", setting)) {
      assertThat(application.context().getBeanNamesForType(Memberlist.class)).isEmpty();
    }
  }

  @Test
  void connectionDetailsReplaceSeedsLabelAndKeysAsAWhole() {
    var details =
        new MemberlistConnectionDetails() {
          @Override
          public List<String> getSeeds() {
            return List.of("127.0.0.1:1");
          }

          @Override
          public String getLabel() {
            return "green";
          }

          @Override
          public List<String> getKeys() {
            return List.of(OTHER_KEY);
          }
        };
    runner()
        .withBean(MemberlistConnectionDetails.class, () -> details)
        .withPropertyValues(
            "memberlist.join.seeds=127.0.0.1:2",
            "memberlist.label=blue",
            "memberlist.secret-key=not even base64")
        .run(context -> {
          var config = context.getBean(Config.class);
          assertThat(config.label()).isEqualTo("green");
          assertThat(config.keyring().keys())
              .containsExactly("fedcba9876543210".getBytes(StandardCharsets.US_ASCII));
          await()
              .untilAsserted(() ->
                  assertThat(context.getBean(JoinBoard.class).status().failures())
                      .containsOnlyKeys("127.0.0.1:1"));
        });
  }

  @Test
  void connectionDetailsThatOnlyKnowSeedsLeaveLabelAndKeysToTheProperties() {
    MemberlistConnectionDetails details = () -> List.of("127.0.0.1:1");
    runner()
        .withBean(MemberlistConnectionDetails.class, () -> details)
        .withPropertyValues("memberlist.label=blue", "memberlist.secret-key=" + KEY)
        .run(context -> {
          var config = context.getBean(Config.class);
          assertThat(config.label()).isEqualTo("blue");
          assertThat(config.keyring().keys())
              .containsExactly("0123456789abcdef".getBytes(StandardCharsets.US_ASCII));
        });
  }

  /** As two services of Docker Compose make them. */
  @Test
  void seedsOfSeveralConnectionDetailsCountTogether() {
    runner()
        .withBean("one", MemberlistConnectionDetails.class, () -> () -> List.of("127.0.0.1:1"))
        .withBean("two", MemberlistConnectionDetails.class, () -> () -> List.of("127.0.0.1:2"))
        .withPropertyValues("memberlist.label=blue")
        .run(context -> {
          assertThat(context.getBean(Config.class).label()).isEqualTo("blue");
          assertThat(context.getBean(Seeds.class).get())
              .containsExactly("127.0.0.1:1", "127.0.0.1:2");
        });
  }

  @Test
  void aBadKeyOfConnectionDetailsIsNamedAfterThem() {
    runner()
        .withBean(MemberlistConnectionDetails.class, BadKeys::new)
        .run(context ->
            assertThat(context.getStartupFailure())
                .rootCause()
                .isInstanceOf(InvalidMemberlistKeyException.class)
                .hasMessageContaining("'BadKeys.keys[0]'"));
  }

  static class BadKeys implements MemberlistConnectionDetails {
    @Override
    public List<String> getSeeds() {
      return List.of();
    }

    @Override
    public List<String> getKeys() {
      return List.of("short");
    }
  }

  @Test
  void theSecretKeyBecomesPrimaryAlsoIfItIsOneOfTheKeys() {
    runner()
        .withPropertyValues(
            "memberlist.encryption.keys=" + KEY + "," + OTHER_KEY,
            "memberlist.secret-key=" + OTHER_KEY)
        .run(context ->
            assertThat(context.getBean(Config.class).keyring().keys())
                .containsExactly(
                    "fedcba9876543210".getBytes(StandardCharsets.US_ASCII),
                    "0123456789abcdef".getBytes(StandardCharsets.US_ASCII)));
  }

  @Test
  void aKeyringBeanIsUsedAsItIs() {
    var ring = Keyring.of("0123456789abcdef".getBytes(StandardCharsets.US_ASCII));
    runner()
        .withBean(Keyring.class, () -> ring)
        .run(context -> assertThat(context.getBean(Config.class).keyring()).isSameAs(ring));
  }

  @Test
  void aConfigBeanIsUsedAsItIsAndTheEventsAreAdded() {
    var told = new CopyOnWriteArrayList<String>();
    var own =
        Nodes.config("mine")
            .events(
                new EventDelegate() {
                  @Override
                  public void notifyJoin(Node node) {
                    told.add(node.name());
                  }
                })
            .build();
    var published = new CopyOnWriteArrayList<String>();
    runner()
        .withBean(Config.class, () -> own)
        .withBean(MemberlistConfigCustomizer.class, () -> builder -> builder.name("never applied"))
        .withBean(ApplicationListener.class, () -> joins(published))
        .withPropertyValues("memberlist.name=ignored", "memberlist.suspicion-mult=0")
        .run(context -> {
          var memberlist = context.getBean(Memberlist.class);
          assertThat(memberlist.config().name()).isEqualTo("mine");
          await().until(() -> published.contains("mine"));
          assertThat(told).containsExactly("mine");
        });
  }

  @Configuration(proxyBeanMethods = false)
  static class ConfigWithAllDelegates {
    @Bean
    Config config(List<EventDelegate> delegates) {
      return Nodes.config("mine").events(delegates.get(0)).build();
    }
  }

  @Test
  void aConfigBeanMayNeedAllDelegates() {
    runner()
        .withUserConfiguration(ConfigWithAllDelegates.class)
        .run(context -> assertThat(context).hasNotFailed());
  }

  private static ApplicationListener<NodeJoinedEvent> joins(List<String> names) {
    return event -> names.add(event.getNode().name());
  }

  @Configuration(proxyBeanMethods = false)
  static class OwnMemberlist {
    @Bean(destroyMethod = "shutdown")
    Memberlist memberlist() {
      return Memberlist.of(Nodes.config("own").build());
    }
  }

  @Test
  void aMemberlistBeanIsOnlyObservedWhateverItsName() {
    runner()
        .withUserConfiguration(OwnMemberlist.class)
        .run(context -> {
          assertThat(context)
              .hasSingleBean(Memberlist.class)
              .doesNotHaveBean(MemberlistLifecycle.class)
              .doesNotHaveBean(MemberlistShutdownLifecycle.class)
              .hasSingleBean(MemberlistEventPublisher.class);
          assertThat(context.getBean(Memberlist.class).status())
              .isEqualTo(Memberlist.Status.STOPPED);
        });
  }

  @Configuration(proxyBeanMethods = false)
  static class TwoMemberlists {
    @Bean
    Memberlist one() {
      return Memberlist.of(Nodes.config("one").build());
    }

    @Bean
    Memberlist two() {
      return Memberlist.of(Nodes.config("two").build());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class OnePrimary {
    @Bean
    @Primary
    Memberlist three() {
      return Memberlist.of(Nodes.config("three").build());
    }
  }

  @Test
  void ofSeveralMemberlistsThePublisherTakesThePrimaryOneOrBacksOff() {
    runner()
        .withUserConfiguration(TwoMemberlists.class)
        .run(context ->
            assertThat(context).hasNotFailed().doesNotHaveBean(MemberlistEventPublisher.class));
    runner()
        .withUserConfiguration(TwoMemberlists.class, OnePrimary.class)
        .run(context -> assertThat(context).hasSingleBean(MemberlistEventPublisher.class));
  }

  @Test
  void everyBeanCanBeCreatedBesideSeveralMemberlists() {
    runner()
        .withUserConfiguration(TwoMemberlists.class)
        .run(context -> assertThat(context.getBeanDefinitionNames()).allSatisfy(context::getBean));
  }

  @Test
  void aChildContextWithASecondNodeSendsRequestsThroughTheParent() {
    var requests =
        runner()
            .withConfiguration(AutoConfigurations.of(MemberlistRequestsAutoConfiguration.class));
    requests.run(parent ->
        requests
            .withParent(parent)
            .withBean("own", Memberlist.class, () -> Memberlist.of(Nodes.config("own").build()))
            .run(child ->
                assertThat(child.getBean(ClusterRequests.class))
                    .isSameAs(parent.getBean(ClusterRequests.class))));
  }

  @Test
  void aChildContextSharesTheParentsNodeWithItsEventsAndAnnouncement() {
    runner()
        .run(parent ->
            runner()
                .withParent(parent)
                .run(child -> {
                  for (var type :
                      List.of(
                          Memberlist.class,
                          MemberlistEventPublisher.class,
                          EventQueue.class,
                          ServiceAnnouncement.class)) {
                    assertThat(child.getBean(type)).isSameAs(parent.getBean(type));
                  }
                }));
  }

  @Configuration(proxyBeanMethods = false)
  static class Customizers {
    static final List<String> CALLED = new CopyOnWriteArrayList<>();

    @Bean
    @Order(2)
    MemberlistConfigCustomizer second() {
      return builder -> {
        CALLED.add("second");
        builder.gossipNodes(12);
      };
    }

    @Bean
    @Order(1)
    MemberlistConfigCustomizer first() {
      return builder -> {
        CALLED.add("first");
        builder.gossipNodes(11).indirectChecks(7);
      };
    }
  }

  @Test
  void customizersRunLastInOrderAndOnce() {
    Customizers.CALLED.clear();
    runner()
        .withUserConfiguration(Customizers.class)
        .withPropertyValues("memberlist.indirect-checks=5")
        .run(context -> {
          var config = context.getBean(Config.class);
          assertThat(config.gossipNodes()).isEqualTo(12);
          assertThat(config.indirectChecks()).isEqualTo(7);
        });
    assertThat(Customizers.CALLED).containsExactly("first", "second");
  }

  @Test
  void aCustomizerThatSetsDelegatesDoesNotCutTheEventsOff() {
    var published = new CopyOnWriteArrayList<String>();
    runner()
        .withPropertyValues("memberlist.name=a")
        .withBean(
            MemberlistConfigCustomizer.class,
            () -> builder -> builder.events(new EventDelegate() {}).delegate(new Delegate() {}))
        .withBean(ApplicationListener.class, () -> joins(published))
        .run(context -> await().until(() -> published.contains("a")));
  }
}
