package io.memberlist.spring.internal.ownership;

import io.memberlist.Memberlist;
import io.memberlist.cluster.Ownership;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.ApplicationInstances;
import io.memberlist.spring.internal.node.FeatureNode;
import io.memberlist.spring.internal.node.InstanceState;
import io.memberlist.spring.internal.node.MemberlistDiscoveryProperties;
import io.memberlist.spring.internal.node.Seeds;
import io.memberlist.spring.internal.ui.ShardTable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/**
 * Auto-configuration for dividing keys among the instances of the application. Its beans are lazy,
 * so an instance owns keys only if the application uses {@link Ownership} or listens for its event.
 */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnBean(MemberlistAutoConfiguration.class)
@ConditionalOnSingleCandidate(Memberlist.class)
@RegisterReflectionForBinding(MemberlistOwnershipProperties.class)
public final class MemberlistOwnershipAutoConfiguration implements SmartInitializingSingleton {

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient ConfigurableApplicationContext context;

  MemberlistOwnershipAutoConfiguration(ConfigurableApplicationContext context) {
    this.context = context;
  }

  /** Creates the lazy ownership beans at startup if the application listens for their changes. */
  @Override
  public void afterSingletonsInstantiated() {
    OwnershipListeners.createOwnershipIfAny(context);
  }

  /**
   * Wraps the scheduler of an application that uses ownership. Configurers without an order run in
   * the order of their definitions, so the coordinator's wrapper lies around this one.
   */
  @Bean
  @Lazy
  static SchedulingConfigurer memberlistFirstRuns(ConfigurableListableBeanFactory beans) {
    return tasks -> {
      var scheduler = tasks.getScheduler();
      if (scheduler != null && beans.containsSingleton(NodeOwnership.BEAN_NAME)) {
        NodeOwnership.ifTakingPart(beans)
            .ifPresent(node -> tasks.setTaskScheduler(new FirstRuns(scheduler, node::onEarlyCall)));
      }
    };
  }

  @Bean(NodeOwnership.BEAN_NAME)
  @Lazy
  NodeOwnership memberlistNodeOwnership(
      FeatureNode features, MemberlistDiscoveryProperties discovery, InstanceState state) {
    var properties =
        Binder.get(context.getEnvironment())
            .bindOrCreate("memberlist.ownership", MemberlistOwnershipProperties.class);
    properties.check();
    return new NodeOwnership(
        features,
        properties.getTakeoverDelay(),
        properties.getMinMembers(),
        ApplicationInstances.nameIn(context.getEnvironment(), discovery.getServiceId()),
        state,
        () -> context.getBean(Seeds.class).any(),
        context);
  }

  @Bean(destroyMethod = "")
  @Lazy
  @ConditionalOnMissingBean
  Ownership memberlistOwnership(NodeOwnership node) {
    return node.takePart();
  }

  @Lazy
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(ShardTable.class)
  static class LivePage {

    /**
     * Supplies the shards for the live page. It does not inject {@link Ownership}, because opening
     * the page would then make this instance own keys.
     */
    @Bean
    ShardTable.Source memberlistUiShards(ConfigurableListableBeanFactory beans) {
      return () ->
          NodeOwnership.ifTakingPart(beans).stream()
              .flatMap(node -> node.ownership().allShards().stream())
              .map(shards -> new ShardTable(shards.name(), shards.count(), shards::ownerOf))
              .toList();
    }
  }
}
