package io.memberlist.spring.internal.ui;

import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches if the live page is enabled. Unlike Spring Boot's own condition, it accepts {@code yes},
 * {@code on} and {@code 1}, as property binding does.
 */
final class OnUiEnabledCondition extends SpringBootCondition {

  @Override
  public ConditionOutcome getMatchOutcome(
      ConditionContext context, AnnotatedTypeMetadata metadata) {
    var environment = context.getEnvironment();
    if (!isOn(environment, "memberlist.enabled", true)) {
      return ConditionOutcome.noMatch("memberlist.enabled is off");
    }
    return isOn(environment, "memberlist.ui.enabled", false)
        ? ConditionOutcome.match("memberlist.ui.enabled is on")
        : ConditionOutcome.noMatch("memberlist.ui.enabled is off");
  }

  private static boolean isOn(Environment environment, String name, boolean byDefault) {
    return Boolean.TRUE.equals(Binder.get(environment).bind(name, Boolean.class).orElse(byDefault));
  }
}
