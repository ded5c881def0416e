package io.memberlist.manual;

import static java.util.Map.entry;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.support.StaticMethodMatcherPointcutAdvisor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Role;
import org.springframework.core.task.TaskDecorator;
import org.springframework.messaging.simp.user.SimpUserRegistry;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.socket.messaging.DefaultSimpUserRegistry;

/**
 * An application that was there before its owner read the manual. It relies on beans of Spring Boot
 * that an example could switch off: the filter chain, the JSON mapper, the builder of clients, the
 * executor and the cache manager.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableAsync
@EnableCaching
@EnableScheduling
@Import(ExistingClients.class)
class ExistingApplication {

  static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  /** Stands for its {@code application.yml}. */
  static final Map<String, String> SETTINGS =
      Map.ofEntries(
          entry("spring.application.name", "orders"),
          entry("spring.security.user.name", "clerk"),
          entry("spring.security.user.password", "secret"),
          entry("spring.jackson.property-naming-strategy", "SNAKE_CASE"),
          entry("spring.task.execution.thread-name-prefix", "background-"),
          entry("spring.cache.type", "caffeine"),
          entry(
              "spring.cloud.discovery.client.simple.instances.stock[0].uri",
              "http://stock.invalid:80"),
          entry(
              "spring.cloud.discovery.client.simple.instances.billing[0].uri",
              "http://billing.invalid:80"),
          entry("management.endpoints.web.exposure.include", "health,info"),
          entry("management.endpoint.health.probes.enabled", "true"),
          entry("management.endpoint.health.group.readiness.include", "readinessState,ping"),
          entry("management.endpoint.health.group.readiness.show-components", "always"));

  record Order(int orderId) {}

  @RestController
  static class Orders {
    @GetMapping("/orders/latest")
    Order latest() {
      return new Order(7);
    }

    @Async
    CompletableFuture<String> tenantAndThread() {
      var thread = Thread.currentThread().getName().replaceAll("-\\d+$", "");
      return CompletableFuture.completedFuture(TENANT.get() + " in " + thread);
    }
  }

  @Bean
  TaskDecorator passesTheTenantOn() {
    return task -> {
      var tenant = TENANT.get();
      return () -> {
        TENANT.set(tenant);
        try {
          task.run();
        } finally {
          TENANT.remove();
        }
      };
    };
  }

  /** Stands for the message broker that the page about WebSocket assumes. */
  @Bean
  SimpUserRegistry users() {
    return new DefaultSimpUserRegistry();
  }

  @Bean
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static Audit audit() {
    return new Audit();
  }

  /**
   * An aspect on the controller and on every pasted bean. It is written without AspectJ, whose
   * presence would change how Spring Boot makes proxies in all other tests.
   */
  @SuppressWarnings("serial")
  static final class Audit extends StaticMethodMatcherPointcutAdvisor {
    final Set<String> called = ConcurrentHashMap.newKeySet();

    Audit() {
      setAdvice((MethodBeforeAdvice) (method, arguments, target) -> called.add(method.getName()));
    }

    @Override
    public boolean matches(Method method, Class<?> type) {
      return type == Orders.class
          || (type.getPackageName().equals(PastedBeans.PACKAGE) && !type.isAnonymousClass());
    }
  }
}
