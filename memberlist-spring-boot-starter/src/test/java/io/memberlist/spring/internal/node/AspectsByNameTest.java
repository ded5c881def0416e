package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.AllFeatures;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.autoproxy.ProxyCreationContext;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;

/** An aspect that selects beans by a word in their names also meets those of the starter. */
@Tag("boot")
@Tag("sockets")
class AspectsByNameTest {

  private static final List<String> WORDS =
      List.of("Service", "Controller", "Repository", "Manager", "Listener", "Handler", "Client");

  /**
   * Selects what {@code bean(*Word*)} and {@code execution(* *..*Word*.*(..))} do, for each word.
   * AspectJ itself is not used, since its presence would change how all other tests get proxies.
   */
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  @SuppressWarnings("serial")
  static class Aspect extends StaticMethodMatcherPointcutAdvisor {

    Aspect() {
      super((MethodInterceptor) call -> call.proceed());
      // Some of Spring's beans cannot be proxied either, but not every application has those.
      setClassFilter(type -> type.getName().startsWith("io.memberlist."));
    }

    @Override
    public boolean matches(Method method, Class<?> type) {
      var bean = Stream.ofNullable(ProxyCreationContext.getCurrentProxiedBeanName());
      return Stream.concat(bean, withSupertypes(type).map(Class::getSimpleName))
          .anyMatch(name -> WORDS.stream().anyMatch(name::contains));
    }

    private static Stream<Class<?>> withSupertypes(Class<?> type) {
      var direct =
          Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()));
      return Stream.concat(Stream.of(type), direct.flatMap(Aspect::withSupertypes));
    }
  }

  static class OrderService {
    public void order() {}
  }

  @Import({Aspect.class, OrderService.class})
  static class Shop {}

  @ParameterizedTest(name = "with the starter: {0}")
  @ValueSource(booleans = {false, true})
  void anApplicationWithAllFeaturesStartsAndAnswers(boolean starter) {
    try (var application = AllFeatures.start(Shop.class, "memberlist.enabled=" + starter)) {
      var context = application.context();

      assertThat(context.getBean(OrderService.class)).matches(AopUtils::isAopProxy);
      assertThat(application.get("/actuator/health/liveness").status()).isEqualTo(200);
      if (starter) {
        assertThat(context.getBeanDefinitionNames())
            .filteredOn(name -> name.startsWith("memberlist"))
            .as("lazy beans can be created too")
            .allSatisfy(context::getBean);
        assertThat(application.get("/actuator/memberlist/instances").status()).isEqualTo(200);
        var discovery = context.getBean(DiscoveryClient.class);
        Nodes.await().until(() -> discovery.getInstances("shop").size() == 1);
      }
    }
  }
}
