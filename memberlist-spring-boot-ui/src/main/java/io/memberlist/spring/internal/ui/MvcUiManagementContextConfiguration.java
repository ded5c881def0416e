package io.memberlist.spring.internal.ui;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** The live page's routes in Spring MVC, on the actuator's own port. */
@ManagementContextConfiguration(value = ManagementContextType.CHILD, proxyBeanMethods = false)
@ConditionalOnBean(MemberlistMvcUiAutoConfiguration.class)
final class MvcUiManagementContextConfiguration {

  /** Returns null if the page stays on the application's port. */
  @Bean
  @Nullable RouterFunction<ServerResponse> memberlistUiManagementRoutes(
      UiHub hub, PageLocation location) {
    return location.onManagementPort() ? new MvcRoutes(hub, location.path()).routes() : null;
  }
}
