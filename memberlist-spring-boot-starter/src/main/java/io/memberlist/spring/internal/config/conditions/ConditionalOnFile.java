package io.memberlist.spring.internal.config.conditions;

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
 * Matches if a property names a file. It always matches during AOT processing, because the property
 * may be set at run time. The bean method must therefore return null if the property is not set.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Conditional(ConditionalOnFile.OnFile.class)
public @interface ConditionalOnFile {

  /** The name of the property. */
  String value();

  /** Implements the annotation. */
  final class OnFile implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      var property = metadata.getAnnotations().get(ConditionalOnFile.class).getString("value");
      return FrozenSettings.isBuilding() || isNamed(context.getEnvironment(), property);
    }

    /**
     * Returns whether the property is set. The value {@code false} counts as unset, so that a test
     * can override a path.
     */
    public static boolean isNamed(Environment environment, String property) {
      // Unlike getProperty, this tolerates a variable that is set only in production.
      return !environment
          .resolvePlaceholders("${" + property + ":false}")
          .equalsIgnoreCase("false");
    }
  }
}
