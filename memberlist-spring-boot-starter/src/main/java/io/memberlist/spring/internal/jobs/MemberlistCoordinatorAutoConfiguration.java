package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import io.memberlist.spring.internal.node.access.ConditionalOnFeatureNode;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.InstanceState;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipAutoConfiguration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.util.function.SingletonSupplier;

/** Auto-configuration for choosing a coordinator among the instances of the application. */
@AutoConfiguration(
    after = {MemberlistAutoConfiguration.class, MemberlistOwnershipAutoConfiguration.class})
@ConditionalOnFeatureNode
@EnableConfigurationProperties(MemberlistCoordinatorProperties.class)
public final class MemberlistCoordinatorAutoConfiguration {

  MemberlistCoordinatorAutoConfiguration() {}

  /**
   * Creates the coordinator eagerly, because an application may only listen to its events and never
   * inject it.
   */
  @Bean(NodeCoordinator.BEAN_NAME)
  @Lazy(false)
  @ConditionalOnMissingBean(MemberlistCoordinator.class)
  NodeCoordinator memberlistCoordinator(
      MemberlistCoordinatorProperties properties,
      InstanceState state,
      ConfigurableApplicationContext context,
      AnnouncedTags tags) {
    return new NodeCoordinator(
        SingletonSupplier.of(() -> FeatureNode.startableIn(context)),
        properties,
        tags,
        state,
        context);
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
