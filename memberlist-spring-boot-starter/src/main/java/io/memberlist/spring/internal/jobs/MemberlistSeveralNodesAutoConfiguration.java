package io.memberlist.spring.internal.jobs;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.node.access.ConditionalOnFeatureNode;
import io.memberlist.spring.internal.node.access.FeatureNode;
import java.util.List;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.NoneNestedConditions;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/**
 * Stops the startup of an application that has several nodes without a primary one, and uses a
 * feature that would then be ignored in silence. Any other feature fails by its missing bean.
 */
@AutoConfiguration(after = MemberlistAutoConfiguration.class)
@ConditionalOnBean(value = MemberlistAutoConfiguration.class, search = SearchStrategy.CURRENT)
@Conditional(MemberlistSeveralNodesAutoConfiguration.NoFeatureNode.class)
public final class MemberlistSeveralNodesAutoConfiguration {

  private static final List<String> SWITCHES =
      List.of("memberlist.cache-eviction.enabled", "memberlist.websocket.enabled");

  MemberlistSeveralNodesAutoConfiguration() {}

  /** Is a post-processor, and so is created at startup even if all beans are lazy. */
  @Bean
  static RunOnCoordinatorPostProcessor memberlistRunOnCoordinatorRefusal(
      ApplicationContext context) {
    // A child context inherits the switches from a parent that has a node for them.
    if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, FeatureNode.class, true, false)
            .length
        == 0) {
      for (var property : SWITCHES) {
        if (context.getEnvironment().getProperty(property, Boolean.class, false)) {
          throw refusal(property + "=true");
        }
      }
    }
    return new RunOnCoordinatorPostProcessor(() -> {
      throw refusal("@RunOnCoordinator");
    });
  }

  private static IllegalStateException refusal(String feature) {
    return new IllegalStateException(
        feature
            + " would have no effect, because there are several Memberlist beans and none is"
            + " primary. Add @Primary to the one that connects the instances of this application.");
  }

  static final class NoFeatureNode extends NoneNestedConditions {

    NoFeatureNode() {
      super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnFeatureNode
    static final class Present {}
  }
}
