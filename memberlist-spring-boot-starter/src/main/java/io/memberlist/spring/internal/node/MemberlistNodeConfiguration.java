package io.memberlist.spring.internal.node;

import io.memberlist.Config;
import io.memberlist.Keyring;
import io.memberlist.Memberlist;
import io.memberlist.internal.guard.CleanThreads;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.node.DefaultMemberlist;
import io.memberlist.join.PeersFile;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.autoconfigure.MemberlistConnectionDetails;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.autoconfigure.NodeTags;
import io.memberlist.spring.internal.config.CompositeConnectionDetails;
import io.memberlist.spring.internal.config.ConfigFactory;
import io.memberlist.spring.internal.config.KeyringFile;
import io.memberlist.spring.internal.config.PropertiesMemberlistConnectionDetails;
import io.memberlist.spring.internal.config.PropertyAdvice;
import io.memberlist.spring.internal.config.TestMode;
import io.memberlist.spring.internal.config.TestSeeds;
import io.memberlist.spring.internal.config.checks.CheckedProperties;
import io.memberlist.spring.internal.config.conditions.ConditionalOnFile;
import io.memberlist.spring.internal.config.conditions.ConditionalOnFile.OnFile;
import io.memberlist.spring.internal.config.conditions.ConditionalOnNotInherited;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.access.NonWebApplication;
import io.memberlist.spring.internal.node.delegates.DelegateBeans;
import io.memberlist.spring.internal.node.delegates.IdentityDelegate;
import io.memberlist.spring.internal.node.delegates.NodeDelegate;
import io.memberlist.spring.internal.node.events.EventQueue;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.internal.node.join.Seeds;
import io.memberlist.spring.internal.node.lifecycle.JoiningLifecycle;
import io.memberlist.spring.internal.node.lifecycle.KeepAliveThread;
import io.memberlist.spring.internal.node.lifecycle.LastDisposable;
import io.memberlist.spring.internal.node.lifecycle.LastLifecycle;
import io.memberlist.spring.internal.node.lifecycle.MemberlistShutdownLifecycle;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.ApplicationTags;
import io.memberlist.spring.internal.node.tags.Identity;
import io.memberlist.spring.internal.node.tags.InstanceState;
import io.memberlist.spring.internal.node.tags.MemberlistDiscoveryProperties;
import io.memberlist.spring.internal.node.tags.ServiceAnnouncement;
import io.memberlist.transport.TransportFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnNotWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Defines the node with its configuration, events and lifecycle, for the starter's entry. */
@AutoConfiguration
@EnableConfigurationProperties({MemberlistProperties.class, MemberlistDiscoveryProperties.class})
public final class MemberlistNodeConfiguration {

  private static final String PEERS_FILE = "memberlist.rejoin.peers-file";

  MemberlistNodeConfiguration() {}

  @Bean
  @ConditionalOnMissingBean
  MemberlistConnectionDetails memberlistConnectionDetails(MemberlistProperties properties) {
    return new PropertiesMemberlistConnectionDetails(properties, properties.getJoin()::typedSeeds);
  }

  @Bean
  Seeds memberlistSeedsOfStarter(
      MemberlistProperties properties,
      ConfigurableApplicationContext context,
      ObjectProvider<PeersFile> before) {
    var sources = new TestSeeds(context);
    var details = sources.details(memberlistConnectionDetails(properties));
    return new Seeds(details, sources::providers, before, properties.isStandalone());
  }

  @Bean
  @ConditionalOnFile(PEERS_FILE)
  @Nullable PeersFile memberlistPeersFile(
      MemberlistProperties properties, Environment environment) {
    var file = properties.getRejoin().getPeersFile();
    // The file is null if the property is empty, as with an environment variable without a value.
    return file != null && OnFile.isNamed(environment, PEERS_FILE) ? PeersFile.open(file) : null;
  }

  @Bean
  AnnouncedTags memberlistAnnouncedTags(MemberlistProperties properties) {
    return new AnnouncedTags(properties.getTags());
  }

  @Bean(Identity.BEAN_NAME)
  @Lazy(false)
  Identity memberlistIdentity(
      ApplicationContext context, AnnouncedTags tags, MemberlistDiscoveryProperties discovery) {
    return new Identity(context, tags, discovery.getServiceId());
  }

  @Bean
  @Lazy
  @DependsOn(Identity.BEAN_NAME)
  NodeTags memberlistNodeTags(AnnouncedTags tags) {
    return new ApplicationTags(tags);
  }

  @Bean
  @ConditionalOnFile(KeyringFile.PROPERTY)
  @Nullable KeyringFile memberlistKeyringFile(
      MemberlistProperties properties, Environment environment) {
    return KeyringFile.of(properties, environment);
  }

  /** Creates the announcement eagerly, because it must exist before the node starts. */
  @Bean
  @Lazy(false)
  @ConditionalOnNotInherited
  @ConditionalOnSwitch(
      value = {"memberlist.discovery.enabled", "memberlist.discovery.register"},
      byDefault = true)
  ServiceAnnouncement memberlistServiceAnnouncement(
      MemberlistDiscoveryProperties discovery,
      AnnouncedTags tags,
      ObjectProvider<Memberlist> memberlist,
      ApplicationContext context) {
    return new ServiceAnnouncement(discovery, tags, memberlist, context);
  }

  @Bean
  @ConditionalOnNotInherited
  EventQueue memberlistEventQueue(MemberlistProperties properties) {
    return new EventQueue(properties);
  }

  /** Creates the bean eagerly, because it may have to fail the start. */
  @Bean
  @Lazy(false)
  Exposure memberlistNodeExposure(
      ConfigurableApplicationContext context, MemberlistProperties properties, Seeds seeds) {
    // OwnWiringWarnings is registered here and not as a bean, because every bean slows startup.
    context.addApplicationListener(new OwnWiringWarnings(context));
    return new Exposure(context, properties, seeds);
  }

  @Bean
  PortReservation memberlistPortReservation() {
    return new PortReservation();
  }

  /** Is absent beside several nodes without a primary one, and the features with it. */
  @Bean(FeatureNode.BEAN_NAME)
  @Lazy
  @ConditionalOnSingleCandidate(Memberlist.class)
  FeatureNode memberlistFeatureNode(Memberlist memberlist) {
    return new FeatureNode(memberlist);
  }

  @Bean
  @ConditionalOnNotWebApplication
  NonWebApplication memberlistNonWebApplication(
      ApplicationContext context, MemberlistProperties properties) {
    return new NonWebApplication(context, properties);
  }

  @Bean
  JoinBoard memberlistJoinBoard() {
    return new JoinBoard();
  }

  @Bean
  InstanceState memberlistInstanceState(
      ApplicationContext context,
      JoinBoard board,
      ObjectProvider<ServiceAnnouncement> announcement) {
    return new InstanceState(context, board, announcement.getIfUnique());
  }

  @Bean
  @ConditionalOnMissingBean
  Config memberlistNodeConfigOfStarter(
      MemberlistProperties properties,
      ObjectProvider<MemberlistConnectionDetails> details,
      Seeds seeds,
      Exposure exposure,
      PortReservation reservation,
      AnnouncedTags tags,
      Identity identity,
      EventQueue queue,
      ListableBeanFactory beans,
      ConfigurableApplicationContext context,
      ObjectProvider<Keyring> keyring,
      ObjectProvider<TransportFactory> transport,
      ObjectProvider<MemberlistEventPublisher> publisher,
      ObjectProvider<MemberlistConfigCustomizer> customizers) {
    var environment = context.getEnvironment();
    var factory =
        new ConfigFactory(properties, CompositeConnectionDetails.of(details), environment);
    var builder = factory.builder();
    var keyProblem = factory.addKeys(builder, keyring.getIfAvailable());
    boolean messages = properties.getEvents().isEnabled() && properties.getEvents().isMessages();
    var delegates = new DelegateBeans(beans, queue);
    builder.delegate(
        new NodeDelegate(
            delegates,
            tags,
            identity,
            payload -> {
              if (messages) {
                publisher.ifAvailable(target -> target.publishMessage(payload));
              }
            }));
    delegates.applyTo(
        builder, JoiningLifecycle.restartOnFailure(beans.getBeanProvider(JoiningLifecycle.class)));
    transport.ifAvailable(builder::transportFactory);
    builder.rejoinSeeds(seeds.forRejoin());
    for (var customizer : customizers.orderedStream().toList()) {
      customizer.customize(builder);
    }
    if (TestMode.expectsLoopback(environment)) {
      builder.rejoinSeeds(seeds.forRejoin()); // A customizer's would lead to running instances.
    }
    var others = beans.getBeanProvider(CheckedProperties.class).orderedStream();
    var config =
        factory.build(builder, others.flatMap(other -> other.violations().stream()).toList());
    if (keyProblem != null) {
      throw keyProblem; // An invalid key is reported only if all other properties are valid.
    }
    tags.requireNoneReserved();
    // In the background, so that a slow or failing property source cannot hold up the start.
    CleanThreads.withCurrentLoader()
        .named(factory.name(), "advice")
        .newThread(() -> PropertyAdvice.log(environment))
        .start();
    return new Confinement(context, exposure, seeds, reservation)
        .applyTo(factory.withPortFallback(config, () -> !seeds.anyBesidesConfigured()));
  }

  @Bean
  @ConditionalOnNotInherited
  @ConditionalOnSingleCandidate(Memberlist.class)
  @ConditionalOnSwitch(value = "memberlist.events.enabled", byDefault = true)
  MemberlistEventPublisher memberlistEventPublisher(
      ObjectProvider<Memberlist> memberlist,
      ApplicationContext context,
      EventQueue queue,
      JoinBoard board) {
    var events = new MemberlistEventPublisher(memberlist, context, queue);
    board.afterEachAttempt(events::reportMissedLeaves);
    return events;
  }

  /**
   * Defines the node and its lifecycle, unless the application defines its own node, which the
   * starter then neither starts nor stops.
   */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnMissingBean(Memberlist.class)
  static final class StartersNode {

    @Bean(destroyMethod = "shutdown")
    Memberlist memberlist(
        Config config,
        MemberlistProperties properties,
        AnnouncedTags tags,
        Identity identity,
        JoinBoard board,
        EventQueue queue,
        ObjectProvider<MemberlistEventPublisher> publisher,
        ObjectProvider<JoiningLifecycle> lifecycle,
        ObjectProvider<NodeDecorator> decorators,
        ObjectProvider<KeyringFile> keyringFile,
        ConfigurableBeanFactory beans) {
      // Record the coming start now, so that a cluster event from a @PostConstruct method waits
      // for the node to start.
      board.expectStart(properties.isAutoStartup());
      var complete =
          DelegateBeans.withStarterDelegates(
              IdentityDelegate.addTo(config, identity),
              publisher.getIfAvailable(),
              JoiningLifecycle.restartOnFailure(lifecycle),
              queue);
      // The node's threads inherit the context class loader, so use the application's. The
      // current one is Tomcat's if a servlet filter injects the node.
      var node = Guard.withClassLoader(beans.getBeanClassLoader(), () -> Memberlist.of(complete));
      if (properties.isRestart() && properties.isAutoStartup()) {
        ((DefaultMemberlist) node).failIfDefaultNameIsTaken();
      }
      var keyring = node.keyring(); // A copy of the file's, if a customizer has set a key.
      keyringFile.ifAvailable(file -> keyring.ifPresent(file::follow));
      for (var decorator : decorators.orderedStream().toList()) {
        node = decorator.apply(node);
      }
      tags.announcedBy(node);
      identity.announcedBy(node);
      return node;
    }

    @Bean
    JoiningLifecycle memberlistLifecycle(
        Memberlist memberlist,
        MemberlistProperties properties,
        Seeds seeds,
        EventQueue queue,
        JoinBoard board,
        Environment environment,
        ObjectProvider<KeepAliveThread> keepAlive) {
      return new JoiningLifecycle(
          memberlist, properties, seeds, queue, board, environment, keepAlive.getIfAvailable());
    }

    @Bean
    @ConditionalOnNotWebApplication
    KeepAliveThread memberlistKeepAlive(NonWebApplication application) {
      return new KeepAliveThread(application);
    }

    @Bean
    @ConditionalOnNotInherited
    MemberlistShutdownLifecycle memberlistShutdownLifecycle(
        FeatureNode features, EventQueue queue) {
      return new MemberlistShutdownLifecycle(features.node(), queue);
    }

    @Bean
    static LastDisposable memberlistLastDisposable() {
      return new LastDisposable();
    }

    @Bean(LastLifecycle.BEAN_NAME)
    LastLifecycle memberlistLastLifecycle(
        FeatureNode features,
        MemberlistProperties properties,
        JoinBoard board,
        LastDisposable last,
        ConfigurableApplicationContext context) {
      return new LastLifecycle(
          features.node(), context, last, () -> board.expectStart(properties.isAutoStartup()));
    }
  }
}
