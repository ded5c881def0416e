package io.memberlist.spring.internal.actuate;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.config.conditions.ConditionalOnNotInherited;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Masks keys in {@code /env} and {@code /configprops}. Applies even if the memberlist endpoint is
 * not exposed or the node is disabled, because the properties are still present.
 */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnClass(SanitizingFunction.class)
public final class MemberlistSanitizingAutoConfiguration {

  @Bean
  @Lazy
  @ConditionalOnNotInherited
  KeySanitizer memberlistSanitizerOfStarter(
      ConfigurableEnvironment environment, ObjectProvider<Memberlist> nodes) {
    return new KeySanitizer(environment, nodes);
  }
}
