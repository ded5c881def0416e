package io.memberlist.spring.internal.aot;

import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/** Generates a call of {@link FrozenSettings#check} for each setting, with its build-time value. */
final class FrozenSettingsAotProcessor implements BeanFactoryInitializationAotProcessor {

  @Override
  public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
      ConfigurableListableBeanFactory beans) {
    if (!beans.containsSingleton(FrozenSettings.BEAN)) {
      return null; // The starter read no on/off property in this context, e.g. a load balancer's.
    }
    var environment =
        beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
    var settings = FrozenSettings.of(beans).defaults;
    return (context, code) -> {
      var check =
          code.getMethods()
              .add(
                  "checkMemberlistSettings",
                  method -> {
                    method.addModifiers(Modifier.PRIVATE);
                    method.addParameter(ConfigurableEnvironment.class, "environment");
                    settings.forEach((name, byDefault) ->
                        method.addStatement(
                            "$T.check(environment, $S, $S)",
                            FrozenSettings.class,
                            name,
                            FrozenSettings.value(environment, name, byDefault)));
                  });
      code.addInitializer(check.toMethodReference());
    };
  }
}
