package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistLifecycle;
import io.memberlist.spring.test.AllFeatures;
import io.memberlist.spring.test.TestApplication;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Role;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;

/** An aspect that an application applies to all beans also meets those of the starter. */
@Tag("boot")
@Tag("sockets")
class AspectsTest {

  /** Spring turns an aspect into such an advisor. With this role, it needs no AspectJ. */
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  @SuppressWarnings("serial")
  static class Aspect extends StaticMethodMatcherPointcutAdvisor {

    final Set<String> called = ConcurrentHashMap.newKeySet();

    Aspect() {
      setAdvice(
          (MethodInterceptor)
              call -> {
                called.add(call.getThis().getClass().getSimpleName());
                return call.proceed();
              });
    }

    @Override
    public boolean matches(Method method, Class<?> type) {
      return HealthIndicator.class.isAssignableFrom(type)
          || Stream.of(
                  EventListener.class,
                  Scheduled.class,
                  ReadOperation.class,
                  WriteOperation.class,
                  DeleteOperation.class)
              .anyMatch(annotation -> AnnotatedElementUtils.hasAnnotation(method, annotation));
    }
  }

  @ParameterizedTest(name = "with the starter: {0}")
  @ValueSource(booleans = {false, true})
  void anApplicationWithAllFeaturesStartsAndAnswers(boolean starter) {
    try (var application =
        AllFeatures.start(
            Aspect.class,
            "memberlist.enabled=" + starter,
            "spring.jmx.enabled=true",
            "spring.jmx.unique-names=true",
            "management.endpoints.jmx.exposure.include=memberlist",
            "management.endpoint.health.show-details=always")) {
      var called = application.context().getBean(Aspect.class).called;

      assertThat(application.get("/actuator/health/ping").status()).isEqualTo(200);
      assertThat(called).contains("PingHealthIndicator");
      if (starter) {
        assertThat(application.get("/actuator/health/memberlist").text()).contains("\"UP\"");
        for (var path : Set.of("", "/members", "/config", "/keys", "/instances", "/owners/k")) {
          assertThat(application.get("/actuator/memberlist" + path).status())
              .as(path)
              .isEqualTo(200);
        }
        assertThat(called).contains("MemberlistEndpoint", "MemberlistEndpointWebExtension");
      }
    }
  }

  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  @SuppressWarnings("serial")
  static class RefreshAspect extends Aspect {
    @Override
    public boolean matches(Method method, Class<?> type) {
      return ClassUtils.hasMethod(type, "onApplicationEvent", ContextRefreshedEvent.class);
    }
  }

  static class WarmUp implements ApplicationListener<ContextRefreshedEvent> {
    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {}
  }

  @ParameterizedTest(name = "with the starter: {0}")
  @ValueSource(booleans = {false, true})
  void anAspectMaySelectTheListenersOfTheRefresh(boolean starter) {
    try (var application =
        TestApplication.startWithoutWeb(
            List.of(RefreshAspect.class, WarmUp.class), "memberlist.enabled=" + starter)) {
      assertThat(application.context().getBean(Aspect.class).called).contains("WarmUp");
    }
  }

  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  @SuppressWarnings("serial")
  static class LifecycleAspect extends Aspect {
    @Override
    public boolean matches(Method method, Class<?> type) {
      return MemberlistLifecycle.class.isAssignableFrom(type);
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void anAspectMaySelectTheLifecycleOfTheNode(CapturedOutput output) {
    try (var application = TestApplication.startWithoutWeb(List.of(LifecycleAspect.class))) {
      assertThat(application.context().getBean(Aspect.class).called).isNotEmpty();
      assertThat(application.memberlist().status()).isEqualTo(Memberlist.Status.RUNNING);
      application.memberlist().leave(Duration.ofSeconds(5));
    }
    assertThat(output).doesNotContain("NullPointerException");
  }
}
