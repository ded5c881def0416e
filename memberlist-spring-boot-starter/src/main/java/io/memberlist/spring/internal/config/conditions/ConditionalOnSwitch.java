package io.memberlist.spring.internal.config.conditions;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Conditional;

/**
 * Matches if the starter and the given properties are enabled. Unlike Spring Boot's own condition,
 * it accepts {@code yes}, {@code on} and {@code 1} as well as {@code true}, as property binding
 * does.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Conditional(OnSwitchCondition.class)
public @interface ConditionalOnSwitch {

  /** Names of the properties, all of which must be on. */
  String[] value();

  /** Whether a property that is not set, or is empty, counts as on. */
  boolean byDefault() default false;
}
