package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.config.conditions.ConditionalOnNotInherited;
import io.memberlist.spring.internal.node.events.MemberlistEventPublisher;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** Auto-configuration that binds the node's meters to every registry. */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnClass({MeterRegistry.class, MeterBinder.class})
@ConditionalOnBean({Memberlist.class, MemberlistAutoConfiguration.class})
public final class MemberlistMetricsAutoConfiguration {

  @Bean
  @ConditionalOnNotInherited
  NodeMeters memberlistNodeMetersOfStarter(
      ListableBeanFactory beans,
      MemberlistProperties properties,
      ObjectProvider<MemberlistEventPublisher> publisher) {
    return new NodeMeters(
        beans,
        properties.getMetricLabels(),
        properties.getMetrics().getNames() == MemberlistProperties.Metrics.Names.REFERENCE,
        () -> publisher.stream().mapToInt(MemberlistEventPublisher::pending).sum());
  }

  @Bean
  @ConditionalOnNotInherited
  ClusterMeters memberlistClusterMetersOfStarter(
      ListableBeanFactory beans, MemberlistProperties properties) {
    return new ClusterMeters(beans, properties.getMetricLabels());
  }
}
