package io.memberlist.spring.internal.node;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.config.conditions.ConditionalOnNotInherited;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/** Auto-configuration for observing joins, leaves and reliable sends. */
@AutoConfiguration(
    after = MemberlistAutoConfiguration.class,
    afterName = {
      "org.springframework.boot.actuate.autoconfigure.observation.ObservationAutoConfiguration",
      "org.springframework.boot.micrometer.observation.autoconfigure.ObservationAutoConfiguration"
    })
@ConditionalOnClass(ObservationRegistry.class)
@ConditionalOnBean({ObservationRegistry.class, MemberlistAutoConfiguration.class})
public final class MemberlistObservationAutoConfiguration {

  MemberlistObservationAutoConfiguration() {}

  /**
   * Looks up its dependencies lazily, because the registry's handlers may depend on the node, and
   * most applications observe nothing during startup.
   */
  @Bean
  @ConditionalOnNotInherited
  NodeDecorator memberlistObservationOfStarter(
      ObjectProvider<ObservationRegistry> registry, BeanFactory beans, JoinBoard board) {
    return node -> new ObservedMemberlist(node, registry, beans, board);
  }
}
