package io.memberlist.spring.internal.diagnostics;

import io.memberlist.cluster.Coordinator;
import io.memberlist.spring.cluster.MemberlistCoordinator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.analyzer.AbstractInjectionFailureAnalyzer;
import org.springframework.core.annotation.Order;

/**
 * Tells a user who injects the library's {@link Coordinator} to inject {@link
 * MemberlistCoordinator} instead. It runs before Spring Boot's analysis, which would advise the
 * user to define a second coordinator.
 */
@Order(1)
final class CoordinatorFailureAnalyzer
    extends AbstractInjectionFailureAnalyzer<NoSuchBeanDefinitionException> {

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable failure, NoSuchBeanDefinitionException cause, @Nullable String injectionPoint) {
    if (cause.getBeanType() != Coordinator.class || cause.getNumberOfBeansFound() > 0) {
      return null;
    }
    return new FailureAnalysis(
        "%s needs a bean of type %s, which the starter does not define."
            .formatted(
                Objects.requireNonNullElse(injectionPoint, "The application"),
                Coordinator.class.getName()),
        "Inject %s instead.".formatted(MemberlistCoordinator.class.getName()),
        cause);
  }
}
