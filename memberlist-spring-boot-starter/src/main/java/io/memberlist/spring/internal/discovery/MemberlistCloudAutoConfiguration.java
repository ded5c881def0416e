package io.memberlist.spring.internal.discovery;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.node.tags.AnnouncedTags;
import io.memberlist.spring.internal.node.tags.ServiceAnnouncement;
import java.util.Objects;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Auto-configuration that shares this instance's status with another service registry, reacts to
 * refreshed properties, and warns of a missing load balancer. It is ordered last, so that its
 * conditions see Spring Cloud's beans.
 */
@AutoConfiguration(after = MemberlistInstancesAutoConfiguration.class)
@AutoConfigureOrder(Ordered.LOWEST_PRECEDENCE)
@ConditionalOnClass(ServiceInstance.class)
@ConditionalOnBean(name = "memberlistNodeTags")
@ConditionalOnSingleCandidate(Memberlist.class)
@Lazy
public final class MemberlistCloudAutoConfiguration {

  MemberlistCloudAutoConfiguration() {}

  @Bean
  @Conditional(OnOtherRegistry.class)
  static StatusRelay memberlistStatusRelay(ObjectProvider<OtherRegistry> other) {
    return new StatusRelay(other);
  }

  @Bean
  @Lazy(false)
  @Conditional(OnOtherRegistry.class)
  OtherRegistry memberlistOtherRegistry(BeanFactory beans, ServiceAnnouncement announcement) {
    return new OtherRegistry(beans, announcement);
  }

  @Bean
  @Lazy(false)
  @Conditional(MissingLoadBalancer.IsNeeded.class)
  MissingLoadBalancer memberlistMissingLoadBalancer() {
    return new MissingLoadBalancer();
  }

  /** Matches if the application announces itself in the cluster and has another registry too. */
  static final class OnOtherRegistry implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      var beans = Objects.requireNonNull(context.getBeanFactory());
      return beans.getBeanNamesForType(ServiceAnnouncement.class, true, false).length > 0
          && beans.getBeanNamesForType(ServiceRegistry.class, true, false).length
              > beans.getBeanNamesForType(MemberlistServiceRegistry.class, true, false).length;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(EnvironmentChangeEvent.class)
  @Lazy
  static class Refresh {
    @Bean
    TagRefresh memberlistTagRefresh(
        Memberlist memberlist,
        AnnouncedTags tags,
        ObjectProvider<ServiceAnnouncement> announcement,
        Environment environment) {
      return new TagRefresh(memberlist, tags, announcement, environment);
    }

    @Bean
    RefreshWarning memberlistRefreshWarning(
        Memberlist memberlist, MemberlistProperties properties, Environment environment) {
      return new RefreshWarning(memberlist, properties, environment);
    }
  }
}
