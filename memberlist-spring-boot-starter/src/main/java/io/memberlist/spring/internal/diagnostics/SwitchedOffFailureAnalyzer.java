package io.memberlist.spring.internal.diagnostics;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/**
 * Explains that a bean of the starter is missing because the starter is switched off. It comes
 * before Spring Boot's analysis, which would advise the user to define that bean.
 */
@Order(0)
final class SwitchedOffFailureAnalyzer
    extends AbstractFailureAnalyzer<NoSuchBeanDefinitionException> {

  private static final String ENABLED = "memberlist.enabled";
  private static final Pattern OUR_PACKAGES =
      Pattern.compile("io\\.memberlist(\\.(spring|cluster)(\\..+)?)?");

  private final Environment environment;

  SwitchedOffFailureAnalyzer(Environment environment) {
    this.environment = environment;
  }

  @Override
  protected @Nullable FailureAnalysis analyze(
      Throwable failure, NoSuchBeanDefinitionException cause) {
    var type = cause.getBeanType();
    if (type == null
        || cause.getNumberOfBeansFound() > 0
        || !OUR_PACKAGES.matcher(type.getPackageName()).matches()
        || Binder.get(environment).bind(ENABLED, Boolean.class).orElseGet(() -> true)) {
      return null;
    }
    return new FailureAnalysis(
        "The application needs a bean of type %s, but there is none, because '%s' is false."
                .formatted(type.getName(), ENABLED)
            + new PropertyOrigins(environment).lines(ENABLED),
        "To run without other instances, replace 'memberlist.enabled=false' with"
            + " 'memberlist.standalone=true'. The instance then has all beans, joins nobody, runs"
            + " every job and owns every key.",
        cause);
  }
}
