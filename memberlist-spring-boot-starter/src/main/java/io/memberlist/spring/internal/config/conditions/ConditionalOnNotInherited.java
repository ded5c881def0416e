package io.memberlist.spring.internal.config.conditions;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Objects;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.MethodMetadata;

/**
 * Matches unless a parent context has the bean that is named after the method. It is for internal
 * types, which no application replaces, and spares Spring a search of all definitions.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Conditional(ConditionalOnNotInherited.OnNotInherited.class)
public @interface ConditionalOnNotInherited {

  /** Implements the annotation. */
  final class OnNotInherited implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      var parent = Objects.requireNonNull(context.getBeanFactory()).getParentBeanFactory();
      return parent == null || !parent.containsBean(((MethodMetadata) metadata).getMethodName());
    }
  }
}
