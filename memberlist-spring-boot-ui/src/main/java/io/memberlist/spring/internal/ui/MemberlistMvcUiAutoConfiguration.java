package io.memberlist.spring.internal.ui;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerResponse;

/** Auto-configuration for the live page's routes in Spring MVC. */
@AutoConfiguration(after = MemberlistUiAutoConfiguration.class)
@ConditionalOnWebApplication(type = Type.SERVLET)
@ConditionalOnClass({DispatcherServlet.class, RouterFunction.class})
@ConditionalOnBean(UiHub.class)
public final class MemberlistMvcUiAutoConfiguration {

  /**
   * Returns null if the page is on the actuator's port. This is no condition, because the path can
   * still be set after AOT processing.
   */
  @Bean
  @Nullable RouterFunction<ServerResponse> memberlistUiRoutes(UiHub hub, PageLocation location) {
    return location.onManagementPort() ? null : new MvcRoutes(hub, location.path()).routes();
  }
}
