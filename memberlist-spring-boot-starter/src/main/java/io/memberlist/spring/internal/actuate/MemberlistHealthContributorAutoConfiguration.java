package io.memberlist.spring.internal.actuate;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import java.util.LinkedHashMap;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration for the node's health indicator, unless {@code
 * management.health.memberlist.enabled} is false. With several nodes, each gets an indicator named
 * after its bean. If the starter is disabled, the indicator reports unknown, as a health group may
 * still refer to it.
 */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
// The class is given by name, because reflection drops an annotation if its class is missing.
@ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthContributor")
@ConditionalOnEnabledHealthIndicator("memberlist")
public final class MemberlistHealthContributorAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean(name = {"memberlistHealthIndicator", "memberlistHealthContributor"})
  HealthContributor memberlistHealthContributor(ConfigurableListableBeanFactory beans) {
    var indicators = new LinkedHashMap<String, HealthContributor>();
    NodeHealth.ofAll(beans)
        .byNode()
        .forEach((name, check) -> indicators.put(name, new MemberlistHealthIndicator(check)));
    return switch (indicators.size()) {
      case 0 -> (HealthIndicator) () -> Health.unknown().build();
      case 1 -> indicators.values().iterator().next();
      default -> CompositeHealthContributor.fromMap(indicators);
    };
  }
}
