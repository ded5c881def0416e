package io.memberlist.spring.internal.node.access;

import io.memberlist.Memberlist;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Objects;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the features have a node: the context defines the {@link FeatureNode}, or inherits it
 * and is neither switched off nor adds a node of its own. Spring finds that bean's name at once,
 * whereas it searches all definitions for a type.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Conditional(ConditionalOnFeatureNode.OnFeatureNode.class)
public @interface ConditionalOnFeatureNode {

  /** Implements the annotation. */
  final class OnFeatureNode extends SpringBootCondition implements ConfigurationCondition {

    @Override
    public ConfigurationPhase getConfigurationPhase() {
      return ConfigurationPhase.REGISTER_BEAN;
    }

    @Override
    public ConditionOutcome getMatchOutcome(
        ConditionContext context, AnnotatedTypeMetadata metadata) {
      var beans = Objects.requireNonNull(context.getBeanFactory());
      return beans.containsLocalBean(FeatureNode.BEAN_NAME)
              || (beans.containsBean(FeatureNode.BEAN_NAME)
                  && context.getEnvironment().getProperty("memberlist.enabled", Boolean.class, true)
                  && beans.getBeanNamesForType(Memberlist.class, true, false).length == 0)
          ? ConditionOutcome.match("the starter has one node, or a primary one")
          : ConditionOutcome.noMatch(
              "the starter is off, or there are several Memberlist beans and none is primary");
    }
  }
}
