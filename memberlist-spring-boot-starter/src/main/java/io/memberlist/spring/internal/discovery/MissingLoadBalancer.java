package io.memberlist.spring.internal.discovery;

import java.util.Arrays;
import java.util.Objects;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Logs a warning if the application calls services by name but has no load balancer. */
final class MissingLoadBalancer implements InitializingBean {

  @Override
  public void afterPropertiesSet() {
    LoggerFactory.getLogger("io.memberlist.spring.discovery")
        .warn(
            "This application has a @LoadBalanced client or a route to lb://, but no load balancer,"
                + " so calls by service name will fail, mostly with UnknownHostException. Add the"
                + " dependency org.springframework.cloud:spring-cloud-starter-loadbalancer, which"
                + " Eureka's starter brings along and this one does not.");
  }

  /** Matches if the load balancer is needed and not on the class path. */
  static final class IsNeeded implements Condition {

    private static final String LOAD_BALANCER =
        "org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier";

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return !ClassUtils.isPresent(LOAD_BALANCER, context.getClassLoader())
          && (hasClient(Objects.requireNonNull(context.getBeanFactory()))
              || hasRoute(context.getEnvironment()));
    }

    private static boolean hasClient(ConfigurableListableBeanFactory beans) {
      return Arrays.stream(beans.getBeanDefinitionNames())
          .map(beans::getBeanDefinition)
          .map(bean ->
              bean instanceof AnnotatedBeanDefinition annotated
                  ? annotated.getFactoryMethodMetadata()
                  : null)
          .anyMatch(method -> method != null && method.isAnnotated(LoadBalanced.class.getName()));
    }

    private static boolean hasRoute(Environment environment) {
      return environment instanceof ConfigurableEnvironment configurable
          && configurable.getPropertySources().stream()
              .anyMatch(
                  source -> source instanceof EnumerablePropertySource<?> all && hasRoute(all));
    }

    private static boolean hasRoute(EnumerablePropertySource<?> source) {
      for (var name : source.getPropertyNames()) {
        var value = String.valueOf(source.getProperty(name));
        if (value.startsWith("lb://")
            || (name.endsWith(".discovery.locator.enabled") && value.equals("true"))) {
          return true;
        }
      }
      return false;
    }
  }
}
