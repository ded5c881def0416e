package io.memberlist.spring.internal.node;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.node.ObservedMemberlist.Conventions;
import io.memberlist.spring.observation.JoinObservation;
import io.memberlist.spring.observation.LeaveObservation;
import io.memberlist.spring.observation.SendObservation;
import io.micrometer.observation.ObservationRegistry;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.util.function.SingletonSupplier;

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

  /** Has a type of its own, so that other decorators do not replace it. */
  interface ObservingDecorator extends NodeDecorator {}

  /**
   * Looks up its dependencies lazily, because the registry's handlers may depend on the node, and
   * most applications observe nothing during startup.
   */
  @Bean
  @ConditionalOnMissingBean
  ObservingDecorator memberlistObservationOfStarter(
      ObjectProvider<ObservationRegistry> registry,
      ObjectProvider<JoinObservation.Convention> join,
      ObjectProvider<LeaveObservation.Convention> leave,
      ObjectProvider<SendObservation.Convention> send,
      JoinBoard board) {
    var conventions =
        SingletonSupplier.of(
            () ->
                new Conventions(
                    join.getIfAvailable(), leave.getIfAvailable(), send.getIfAvailable()));
    return node ->
        new ObservedMemberlist(
            node, registry::getObject, conventions::obtain, () -> board.status().attempts());
  }
}
