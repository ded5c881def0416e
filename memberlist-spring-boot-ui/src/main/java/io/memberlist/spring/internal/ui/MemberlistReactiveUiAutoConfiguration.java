package io.memberlist.spring.internal.ui;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.web.reactive.DispatcherHandler;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.ServerResponse;

/** Auto-configuration for the live page's routes in WebFlux. */
@AutoConfiguration(after = MemberlistUiAutoConfiguration.class)
@ConditionalOnWebApplication(type = Type.REACTIVE)
@ConditionalOnClass({DispatcherHandler.class, RouterFunction.class})
@ConditionalOnBean(UiHub.class)
public final class MemberlistReactiveUiAutoConfiguration {

  /**
   * Returns null if the page is on the actuator's port. This is no condition, because the path can
   * still be set after AOT processing.
   */
  @Bean
  @Nullable RouterFunction<ServerResponse> memberlistUiRoutes(
      UiHub hub, PageLocation location, ApplicationContext context) {
    return location.onManagementPort()
        ? null
        : new WebFluxRoutes(hub, location.path(), context).routes();
  }
}
