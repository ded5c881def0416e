package io.memberlist.spring.internal.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** The address in the log can be opened as it stands. */
class PageAddressTest {

  @ParameterizedTest
  @CsvSource({
    "true, server.servlet.context-path=/, http://localhost:8080/memberlist/",
    "true, server.servlet.context-path=/shop/, http://localhost:8080/shop/memberlist/",
    "true, server.servlet.context-path=/a spring.mvc.servlet.path=/b, http://localhost:8080/a/b/memberlist/",
    "true, spring.webflux.base-path=/unused, http://localhost:8080/memberlist/",
    "false, spring.webflux.base-path=shop server.servlet.context-path=/unused, http://localhost:8080/shop/memberlist/",
    "true, server.ssl.key-store=keys.p12, https://localhost:8080/memberlist/",
    "true, server.ssl.certificate=shop.pem, https://localhost:8080/memberlist/",
    "true, server.ssl.key-store=keys.p12 server.ssl.enabled=false, http://localhost:8080/memberlist/"
  })
  void itFollowsTheSettingsOfTheWebServer(boolean servlet, String settings, String address) {
    assertThat(PageLocation.of("/memberlist", false).url(environment(settings), servlet))
        .isEqualTo(address);
  }

  @ParameterizedTest
  @CsvSource({
    "/memberlist, server.servlet.context-path=/unused, http://localhost:9090/memberlist/",
    "/, management.server.base-path=/ops/, http://localhost:9090/ops/",
    "/, server.ssl.bundle=web, https://localhost:9090/",
    "/, server.ssl.bundle=web management.server.ssl.enabled=false, http://localhost:9090/",
    "/, management.server.ssl.bundle=ops, https://localhost:9090/",
    "server:/, management.server.ssl.bundle=ops management.server.base-path=/ops, http://localhost:8080/"
  })
  void itFollowsThePageToTheManagementPort(String path, String settings, String address) {
    var environment = environment(settings + " local.management.port=9090");

    assertThat(PageLocation.of(path, true).url(environment, true)).isEqualTo(address);
  }

  private static StandardEnvironment environment(String settings) {
    var properties = new HashMap<String, Object>();
    for (var setting : (settings + " local.server.port=8080").split(" ", -1)) {
      var parts = setting.split("=", 2);
      properties.put(parts[0], parts[1]);
    }
    var environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
    return environment;
  }
}
