package io.memberlist.spring.internal.ownership;

import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.Shards;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.config.conditions.ConditionalOnSwitch;
import io.memberlist.spring.internal.node.access.ConditionalOnFeatureNode;
import io.memberlist.spring.internal.node.access.FeatureNode;
import io.memberlist.spring.internal.node.tags.InstanceState;
import io.memberlist.spring.internal.ui.ShardTable;
import io.memberlist.spring.internal.ui.UiHub;
import io.memberlist.spring.internal.ui.ViewRecorder;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.SchedulingConfigurer;

/**
 * Auto-configuration for dividing keys among the instances of the application. Its beans are lazy,
 * so an instance owns keys only if the application uses {@link Ownership} or listens for its event.
 */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnFeatureNode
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
      if (beans.containsSingleton(NodeOwnership.BEAN_NAME)) {
        NodeOwnership.wrapScheduler(beans, tasks);
      }
    };
  }

  @Bean(name = NodeOwnership.BEAN_NAME, destroyMethod = "close")
  @Lazy
  NodeOwnership memberlistNodeOwnership(FeatureNode features, InstanceState state) {
    return new NodeOwnership(features, state, context);
  }

  @Bean(destroyMethod = "")
  @Lazy
  @DependsOn(NodeOwnership.BEAN_NAME)
  @ConditionalOnMissingBean
  Ownership memberlistOwnership() {
    return NodeOwnership.in(context).takePart();
  }

  @Lazy
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(UiHub.class)
  @ConditionalOnSwitch("memberlist.ui.enabled")
  static class LivePage {

    /**
     * Supplies the shards for the live page. It does not inject {@link Ownership}, because opening
     * the page would then make this instance own keys.
     */
    @Bean
    ShardTable.Source memberlistUiShards(ConfigurableListableBeanFactory beans) {
      return () ->
          NodeOwnership.ifTakingPart(beans).stream()
              .flatMap(node -> tables(node.ownership().allShards()).stream())
              .toList();
    }

    /** Puts the moves of shards into the page's timeline, whether or not a page is open. */
    @Bean
    ShardObserver memberlistUiShardMoves(ObjectProvider<ViewRecorder> recorders) {
      var recorder = recorders.getIfUnique();
      return recorder == null ? _ -> {} : shards -> recorder.shards(tables(shards));
    }

    private static List<ShardTable> tables(List<Shards> all) {
      return all.stream()
          .map(shards -> new ShardTable(shards.name(), shards.count(), shards::ownerOf))
          .toList();
    }
  }
}
