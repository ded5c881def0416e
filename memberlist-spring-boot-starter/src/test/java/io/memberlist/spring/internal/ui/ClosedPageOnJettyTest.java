package io.memberlist.spring.internal.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.internal.ui.ClosedPageTest.Broken;
import io.memberlist.spring.internal.ui.ClosedPageTest.CatchAll;
import io.memberlist.spring.test.TestApplication;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.component.LifeCycle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.web.server.WebServer;
import org.springframework.boot.web.server.servlet.ServletWebServerFactory;
import org.springframework.boot.web.servlet.ServletContextInitializer;

/** Unlike Tomcat, Jetty does not end a request by itself after a failed write. */
@Tag("long")
@Tag("sockets")
class ClosedPageOnJettyTest {

  static class Jetty implements ServletWebServerFactory, WebServer {
    private final Server server = new Server(new InetSocketAddress("127.0.0.1", 0));
    final GracefulHandler requests = new GracefulHandler();

    @Override
    public WebServer getWebServer(ServletContextInitializer... initializers) {
      var servlets = new ServletContextHandler();
      for (var initializer : initializers) {
        servlets.addServletContainerInitializer((none, context) -> initializer.onStartup(context));
      }
      requests.setHandler(servlets);
      server.setHandler(requests);
      start(); // Spring needs the servlet context before it creates the other beans.
      return this;
    }

    @Override
    public void start() {
      LifeCycle.start(server);
    }

    @Override
    public void stop() {
      LifeCycle.stop(server);
    }

    @Override
    public int getPort() {
      return server.getURI().getPort();
    }
  }

  @Test
  void aClosedPageLeavesNoRequestForAStopToWaitForAndReachesNoHandler() throws IOException {
    try (var application =
        TestApplication.startLean(
            List.of(Jetty.class, CatchAll.class, Broken.class), "memberlist.ui.enabled=true")) {
      var requests = application.context().getBean(Jetty.class).requests;
      try (var page = new Socket("127.0.0.1", application.port())) {
        page.setSoTimeout(30_000);
        page.getOutputStream()
            .write("GET /memberlist/events HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
        var lines = new BufferedReader(new InputStreamReader(page.getInputStream(), UTF_8)).lines();
        assertThat(lines.filter(line -> line.contains("hello")).findFirst()).isPresent();
        assertThat(requests.getCurrentRequestCount()).isOne();
      }
      await().until(() -> requests.getCurrentRequestCount() == 0);
      application.get("/broken");

      assertThat(application.context().getBean(CatchAll.class).handled)
          .extracting(Exception::getMessage)
          .containsExactly("the disk has failed");
    }
  }
}
