package io.memberlist.spring.internal.node.tags;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.web.server.reactive.context.ReactiveWebServerApplicationContext;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

class ActuatorPathTest {

  private static final Map<String, Object> PROPERTIES =
      Map.of(
          "server.servlet.context-path", "/shop",
          "spring.mvc.servlet.path", "/api/",
          "spring.webflux.base-path", "/flux",
          "management.server.base-path", "/own",
          "management.endpoints.web.base-path", "/manage");

  private static @Nullable String path(
      ConfigurableApplicationContext context, Map<String, Object> properties, boolean ownPort) {
    context
        .getEnvironment()
        .getPropertySources()
        .addFirst(new MapPropertySource("test", properties));
    return ActuatorPath.of(context, ownPort);
  }

  @Test
  void theUsualPathNeedsNoTag() {
    assertThat(path(new ServletWebServerApplicationContext(), Map.of(), false)).isNull();
    assertThat(path(new ReactiveWebServerApplicationContext(), Map.of(), true)).isNull();
    assertThat(
            path(
                new ServletWebServerApplicationContext(),
                Map.of("server.servlet.context-path", "/shop"),
                true))
        .isNull();
  }

  @Test
  void eachKindOfServerHasPropertiesOfItsOwn() {
    var servlet = new ServletWebServerApplicationContext();
    var reactive = new ReactiveWebServerApplicationContext();

    assertThat(path(servlet, PROPERTIES, false)).isEqualTo("/shop/api/manage");
    assertThat(path(reactive, PROPERTIES, false)).isEqualTo("/flux/manage");
    assertThat(path(servlet, PROPERTIES, true)).isEqualTo("/own/manage");
  }

  @Test
  void theActuatorMayBeAtTheRoot() {
    assertThat(
            path(
                new ServletWebServerApplicationContext(),
                Map.of("management.endpoints.web.base-path", "/"),
                true))
        .isEqualTo("/");
  }
}
