package io.memberlist.spring.internal.config.conditions;

import io.memberlist.ConfigException.Violation;
import io.memberlist.spring.internal.aot.FrozenSettings;
import io.memberlist.spring.internal.config.checks.InvalidMemberlistPropertyException;
import java.util.List;
import java.util.Objects;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Implements {@link ConditionalOnSwitch}. */
final class OnSwitchCondition extends SpringBootCondition {

  private static final String STARTER = "memberlist.enabled";

  @Override
  public ConditionOutcome getMatchOutcome(
      ConditionContext context, AnnotatedTypeMetadata metadata) {
    var annotation = metadata.getAnnotations().get(ConditionalOnSwitch.class);
    boolean byDefault = annotation.getBoolean("byDefault");
    var message = ConditionMessage.forCondition(ConditionalOnSwitch.class);
    // Spring evaluates this condition before it finds that the feature has no node, and a switch
    // that cannot be read is no error while the starter is off.
    if (!isOn(context, STARTER, true)) {
      return ConditionOutcome.noMatch(message.because(STARTER + " is off"));
    }
    for (var name : annotation.getStringArray("value")) {
      if (!isOn(context, name, byDefault)) {
        return ConditionOutcome.noMatch(message.because(name + " is off"));
      }
    }
    return ConditionOutcome.match(message.because("all required properties are enabled"));
  }

  /**
   * Returns whether a boolean property is true.
   *
   * @throws InvalidMemberlistPropertyException if the value is not a boolean
   */
  private static boolean isOn(ConditionContext context, String name, boolean byDefault) {
    FrozenSettings.noteSwitch(Objects.requireNonNull(context.getBeanFactory()), name, byDefault);
    var environment = context.getEnvironment();
    try {
      return environment.getProperty(name, Boolean.class, byDefault);
    } catch (ConversionException _) {
      var value = Objects.requireNonNull(environment.getProperty(name));
      throw new InvalidMemberlistPropertyException(
          List.of(new Violation(name, value, "must be true or false")));
    }
  }
}
