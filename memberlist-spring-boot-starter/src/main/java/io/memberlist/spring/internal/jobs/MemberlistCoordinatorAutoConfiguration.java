package io.memberlist.spring.internal.jobs;

import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.internal.ApplicationInstances;
import io.memberlist.spring.internal.ServiceTags;
import io.memberlist.spring.internal.node.AnnouncedTags;
import io.memberlist.spring.internal.node.ConditionalOnFeatureNode;
import io.memberlist.spring.internal.node.InstanceState;
import io.memberlist.spring.internal.node.ServiceAnnouncement;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipAutoConfiguration;
import java.util.stream.Stream;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/** Auto-configuration for choosing a coordinator among the instances of the application. */
@AutoConfiguration(
    after = {MemberlistAutoConfiguration.class, MemberlistOwnershipAutoConfiguration.class})
@ConditionalOnFeatureNode
@EnableConfigurationProperties(MemberlistCoordinatorProperties.class)
public final class MemberlistCoordinatorAutoConfiguration {

  private static final int MOST_BYTES = 512;

  MemberlistCoordinatorAutoConfiguration() {}

  /**
   * Creates the coordinator eagerly, because an application may only listen to its events and never
   * inject it.
   */
  @Bean(NodeCoordinator.BEAN_NAME)
  @Lazy(false)
  @ConditionalOnMissingBean(MemberlistCoordinator.class)
  NodeCoordinator memberlistCoordinator(
      ObjectProvider<Memberlist> memberlist,
      MemberlistCoordinatorProperties properties,
      InstanceState state,
      ConfigurableApplicationContext context,
      ObjectProvider<ServiceAnnouncement> announcement,
      AnnouncedTags tags,
      Environment environment) {
    if (announcement.getIfAvailable() == null) {
      tags.beforeAnnouncing(() -> describe(tags, memberlist, environment));
    }
    return new NodeCoordinator(memberlist::getObject, properties, tags, state, context);
  }

  /**
   * Adds the application name and start time to a starting node's tags, so that instances recognise
   * each other when the application is not announced as a service. The instance is tagged as not
   * up, so that other services do not call it.
   */
  private static void describe(
      AnnouncedTags tags, ObjectProvider<Memberlist> memberlist, Environment environment) {
    try {
      var node = memberlist.getIfUnique();
      if (node != null && node.status() != Memberlist.Status.STOPPED) {
        return;
      }
    } catch (BeansException _) {
      // The node's bean is still being created, which counts as starting, so add the tags.
    }
    tags.announce(ServiceTags.APP, ApplicationInstances.nameIn(environment));
    tags.announce(ServiceTags.SINCE, Long.toString(System.currentTimeMillis()));
    tags.announce(ServiceTags.UP, "0");
    // If the metadata is too large, drop these tags in favour of the application's own.
    if (Tags.encode(tags.all()).length > MOST_BYTES) {
      Stream.of(ServiceTags.APP, ServiceTags.SINCE, ServiceTags.UP)
          .forEach(tag -> tags.announce(tag, null));
    }
  }

  /** Exists in a child context too, because a post-processor sees only its own context's beans. */
  @Bean
  static RunOnCoordinatorPostProcessor memberlistRunOnCoordinatorPostProcessor(
      ObjectProvider<MemberlistCoordinator> coordinator) {
    return new RunOnCoordinatorPostProcessor(coordinator::getObject);
  }

  /**
   * Is a bean of its own, without an order, so that it wraps the scheduler that a configurer of the
   * application has set.
   */
  @Bean
  @Lazy
  static SchedulingConfigurer memberlistJobScheduler(
      ObjectProvider<RunOnCoordinatorPostProcessor> processors) {
    return tasks -> processors.forEach(processor -> processor.configureTasks(tasks));
  }
}
