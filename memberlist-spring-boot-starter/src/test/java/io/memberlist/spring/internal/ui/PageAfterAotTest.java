package io.memberlist.spring.internal.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.AotBuild;
import io.memberlist.spring.test.TestApplication;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.catalina.webresources.TomcatURLStreamHandlerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.AotDetector;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.context.ServerPortInfoApplicationContextInitializer;
import org.springframework.boot.web.server.servlet.context.AnnotationConfigServletWebServerApplicationContext;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.SpringProperties;

/** The page's port after AOT processing, which fixes whether the actuator has a port of its own. */
@Tag("long")
@Tag("sockets")
public class PageAfterAotTest {

  private static final List<String> PROPERTIES =
      List.of(
          TestApplication.UNRELATED,
          "server.port=0",
          "server.address=127.0.0.1",
          "management.server.port=0",
          "management.server.address=127.0.0.1",
          "spring.cloud.refresh.enabled=false",
          "memberlist.bind-addr=127.0.0.1",
          "memberlist.bind-port=0",
          "memberlist.leave.enabled=false",
          "memberlist.ui.enabled=true");

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}

  @Test
  void thePageIsOnTheManagementPortUnlessThePathAtRunTimeSaysOtherwise(@TempDir Path folder)
      throws Exception {
    var build =
        AotBuild.of(
            folder,
            new AnnotationConfigServletWebServerApplicationContext(),
            PROPERTIES,
            Application.class);

    assertThat(build.<List<String>>run(PageAfterAotTest.class, "statuses"))
        .containsExactly(
            "/memberlist server 404",
            "/memberlist management 200",
            "server:/memberlist server 200",
            "server:/memberlist management 404");
  }

  /** Runs in a class loader of its own, which also has its own Spring and Tomcat. */
  public static List<String> statuses(
      ApplicationContextInitializer<GenericApplicationContext> built) throws IOException {
    SpringProperties.setFlag(AotDetector.AOT_ENABLED);
    TomcatURLStreamHandlerFactory.disable(); // A JVM can have only one such factory.
    var statuses = new ArrayList<String>();
    for (var path : List.of("/memberlist", "server:/memberlist")) {
      try (var context = new ServletWebServerApplicationContext()) {
        TestPropertyValues.of(PROPERTIES).and("memberlist.ui.path=" + path).applyTo(context);
        new ServerPortInfoApplicationContextInitializer().initialize(context);
        built.initialize(context);
        context.refresh();
        for (var server : List.of("server", "management")) {
          var port = context.getEnvironment().getRequiredProperty("local." + server + ".port");
          var page = URI.create("http://127.0.0.1:" + port + "/memberlist/").toURL();
          var connection = (HttpURLConnection) page.openConnection();
          statuses.add(path + " " + server + " " + connection.getResponseCode());
          connection.disconnect();
        }
      }
    }
    return statuses;
  }
}
