package io.memberlist.spring.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Conditional;

/**
 * Matches unless the given auto-configuration is excluded. On a nested configuration, it lets users
 * disable just that part by excluding the given class.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Conditional(OnNotExcludedCondition.class)
public @interface ConditionalOnNotExcluded {

  /** The auto-configuration that users can exclude. */
  Class<?> value();
}
