package io.memberlist.spring.internal;

import java.util.Objects;
import org.springframework.boot.autoconfigure.condition.ConditionEvaluationReport;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Implements {@link ConditionalOnNotExcluded}. */
final class OnNotExcludedCondition extends SpringBootCondition {

  @Override
  public ConditionOutcome getMatchOutcome(
      ConditionContext context, AnnotatedTypeMetadata metadata) {
    var named =
        Objects.requireNonNull(
                metadata.getAnnotationAttributes(ConditionalOnNotExcluded.class.getName(), true))
            .get("value");
    var name = (String) Objects.requireNonNull(named);
    var report = ConditionEvaluationReport.get(Objects.requireNonNull(context.getBeanFactory()));
    boolean excluded = report.getExclusions().contains(name);
    var message = ConditionMessage.forCondition(ConditionalOnNotExcluded.class);
    return new ConditionOutcome(
        !excluded, message.because(name + (excluded ? " is" : " is not") + " excluded"));
  }
}
