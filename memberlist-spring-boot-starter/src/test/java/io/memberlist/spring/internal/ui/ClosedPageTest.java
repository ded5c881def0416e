package io.memberlist.spring.internal.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.test.TestApplication;
import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** An operator closes the live page of an application that handles all exceptions in one place. */
@Tag("boot")
@Tag("sockets")
class ClosedPageTest {

  @RestControllerAdvice
  static class CatchAll {
    final Queue<Exception> handled = new ConcurrentLinkedQueue<>();

    @ExceptionHandler
    void handle(Exception e) {
      handled.add(e);
    }
  }

  @RestController
  static class Broken {
    @GetMapping("/broken")
    void read() throws IOException {
      throw new IOException("the disk has failed");
    }
  }

  static class EndedRequests implements ServletRequestListener {
    final AtomicInteger count = new AtomicInteger();

    @Override
    public void requestDestroyed(ServletRequestEvent event) {
      count.incrementAndGet();
    }
  }

  @Test
  void onlyTheApplicationsOwnErrorsReachItsHandler() throws IOException {
    try (var application =
        TestApplication.startLean(
            List.of(CatchAll.class, Broken.class, EndedRequests.class),
            "memberlist.ui.enabled=true")) {
      var context = application.context();
      try (var page = new Socket("127.0.0.1", application.port())) {
        page.setSoTimeout(30_000);
        page.setSoLinger(true, 0); // resets the connection, so that the next write fails
        page.getOutputStream()
            .write("GET /memberlist/events HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
        var lines = new BufferedReader(new InputStreamReader(page.getInputStream(), UTF_8)).lines();
        assertThat(lines.filter(line -> line.contains("hello")).findFirst()).isPresent();
      }
      await().until(() -> context.getBean(EndedRequests.class).count.get() > 0);
      application.get("/broken");

      assertThat(context.getBean(CatchAll.class).handled)
          .extracting(Exception::getMessage)
          .containsExactly("the disk has failed");
    }
  }
}
