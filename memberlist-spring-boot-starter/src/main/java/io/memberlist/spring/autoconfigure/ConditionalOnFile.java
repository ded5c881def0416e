package io.memberlist.spring.autoconfigure;

import io.memberlist.spring.internal.aot.FrozenSettings;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if a property names a file. In a build ahead of time it always matches, because the file
 * may be named at run time; the bean's method must return null if it is not.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Conditional(ConditionalOnFile.OnFile.class)
@interface ConditionalOnFile {

  /** The name of the property. */
  String value();

  /** Implements the annotation. */
  final class OnFile implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      var property = metadata.getAnnotations().get(ConditionalOnFile.class).getString("value");
      return FrozenSettings.isBuilding() || isNamed(context.getEnvironment(), property);
    }

    /** The value {@code false} counts as no file, so that a test can override a path. */
    static boolean isNamed(Environment environment, String property) {
      return !environment.getProperty(property, "false").equalsIgnoreCase("false");
    }
  }
}
