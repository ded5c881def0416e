package io.memberlist.spring.internal.ui;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.ServerResponse;

/** The live page's routes in WebFlux, on the actuator's own port. */
@ManagementContextConfiguration(value = ManagementContextType.CHILD, proxyBeanMethods = false)
@ConditionalOnBean(MemberlistReactiveUiAutoConfiguration.class)
final class ReactiveUiManagementContextConfiguration {

  /** Returns null if the page stays on the application's port. */
  @Bean
  @Nullable RouterFunction<ServerResponse> memberlistUiManagementRoutes(
      UiHub hub, PageLocation location, ApplicationContext context) {
    return location.onManagementPort()
        ? new WebFluxRoutes(hub, location.path(), context).routes()
        : null;
  }
}
