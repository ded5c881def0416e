package io.memberlist.spring.autoconfigure.health;

import io.memberlist.Memberlist;
import io.memberlist.Problem;
import io.memberlist.spring.autoconfigure.JoinBoard;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistEventPublisher;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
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
 * management.health.memberlist.enabled} is false. Multiple nodes are identified by bean name. If
 * the starter is disabled, the indicator reports unknown, as a health group may still refer to it.
 */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnClass({HealthContributor.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnEnabledHealthIndicator("memberlist")
public final class MemberlistHealthContributorAutoConfiguration {

  @Bean
  @ConditionalOnMissingBean(name = {"memberlistHealthIndicator", "memberlistHealthContributor"})
  HealthContributor memberlistHealthContributor(
      ListableBeanFactory beans,
      ObjectProvider<MemberlistProperties> properties,
      ObjectProvider<JoinBoard> board,
      ObjectProvider<MemberlistEventPublisher> publisher) {
    Supplier<List<Problem>> listenerProblems =
        () -> publisher.stream().flatMap(each -> each.problems().stream()).toList();
    var indicators = new LinkedHashMap<String, HealthContributor>();
    var join = board.getIfAvailable();
    if (join != null) {
      var settings = properties.getObject().getHealth();
      beans
          .getBeansOfType(Memberlist.class)
          .forEach(
              (name, node) ->
                  indicators.put(
                      name,
                      new MemberlistHealthIndicator(
                          node, settings, join, listenerProblems, InstantSource.system())));
    }
    return switch (indicators.size()) {
      case 0 -> (HealthIndicator) () -> Health.unknown().build();
      case 1 -> indicators.values().iterator().next();
      default -> CompositeHealthContributor.fromMap(indicators);
    };
  }
}
