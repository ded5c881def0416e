package io.memberlist.spring.internal.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.internal.ui.ClosedPageTest.CatchAll;
import io.memberlist.spring.internal.ui.ClosedPageTest.EndedRequests;
import io.memberlist.spring.test.TestApplication;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Executor;
import org.apache.coyote.ProtocolHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.tomcat.TomcatProtocolHandlerCustomizer;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * After a failed write, Tomcat wakes a worker, and only then stores the exception in the response.
 * If the worker has released the response by then, the next request gets that exception. Spring
 * Boot 4.2 prevents this itself, so only the run on 3.5 tests the starter's own protection.
 */
@Tag("boot")
@Tag("sockets")
class RequestAfterClosedPageTest {

  @RestController
  static class Export {
    @GetMapping("/export")
    void export(HttpServletResponse response) throws IOException {
      for (var part : List.of("one,", "two,", "three")) {
        response.getOutputStream().write(part.getBytes(UTF_8));
        response.getOutputStream().flush();
      }
    }
  }

  /** Lets a worker that the page's writer has woken run first, until it waits or ends. */
  static class WorkerFirst implements TomcatProtocolHandlerCustomizer<ProtocolHandler>, Executor {
    volatile boolean overtaken;

    @Override
    public void customize(ProtocolHandler tomcat) {
      tomcat.setExecutor(this);
    }

    @Override
    public void execute(Runnable task) {
      var worker = new Thread(task, "worker");
      worker.start();
      if (Thread.currentThread().getName().endsWith("-writer")) {
        while (worker.getState() == Thread.State.RUNNABLE) {
          Thread.onSpinWait();
        }
        overtaken = true;
      }
    }
  }

  @Test
  void theApplicationsNextAnswerIsWhole() throws IOException {
    try (var application =
        TestApplication.startLean(
            List.of(Export.class, WorkerFirst.class, CatchAll.class, EndedRequests.class),
            "memberlist.ui.enabled=true")) {
      var context = application.context();
      try (var page = new Socket("127.0.0.1", application.port())) {
        page.setSoTimeout(30_000);
        page.setSoLinger(true, 0); // resets the connection, so that the next write fails
        page.getOutputStream()
            .write("GET /memberlist/events HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
        var lines = new BufferedReader(new InputStreamReader(page.getInputStream(), UTF_8)).lines();
        assertThat(lines.filter(line -> line.contains("rates")).findFirst()).isPresent();
      }
      await().until(() -> context.getBean(WorkerFirst.class).overtaken);
      await().until(() -> context.getBean(UiHub.class).openPages() == 0);
      await().until(() -> context.getBean(EndedRequests.class).count.get() > 0);

      assertThat(application.get("/export").text()).isEqualTo("one,two,three");
      assertThat(context.getBean(CatchAll.class).handled).isEmpty();
    }
  }
}
