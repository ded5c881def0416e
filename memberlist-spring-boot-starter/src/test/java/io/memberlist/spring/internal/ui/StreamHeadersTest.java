package io.memberlist.spring.internal.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.spring.internal.ui.ClosedPageTest.CatchAll;
import io.memberlist.spring.internal.ui.ClosedPageTest.EndedRequests;
import io.memberlist.spring.test.TestApplication;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server's headers are not thread-safe, and filters set some on the request's thread. */
@Tag("boot")
@Tag("sockets")
class StreamHeadersTest {

  /** Holds other threads back from the response until the request's thread is back here. */
  static class LastToSetHeaders implements Filter {
    final CompletableFuture<Boolean> committed = new CompletableFuture<>();

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      var owner = Thread.currentThread();
      chain.doFilter(
          request,
          new HttpServletResponseWrapper((HttpServletResponse) response) {
            @Override
            public ServletOutputStream getOutputStream() throws IOException {
              if (!Thread.currentThread().equals(owner)) {
                committed.join();
              }
              return super.getOutputStream();
            }
          });
      committed.complete(response.isCommitted());
    }
  }

  /** Holds a request until its viewer has gone. */
  static class Slow implements Filter {
    final CompletableFuture<Void> gone = new CompletableFuture<>();
    volatile boolean arrived;

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
        throws IOException, ServletException {
      arrived = true;
      gone.join();
      chain.doFilter(request, response);
    }
  }

  @Test
  void theRequestsOwnThreadSendsThem() throws Exception {
    try (var application =
            TestApplication.startLean(
                List.of(LastToSetHeaders.class), "memberlist.ui.enabled=true");
        var stream =
            EventStream.open(
                URI.create("http://127.0.0.1:" + application.port() + "/memberlist/events"),
                null)) {
      stream.await("hello");

      assertThat(application.context().getBean(LastToSetHeaders.class).committed)
          .isCompletedWithValue(true);
      assertThat(stream.header("Content-Type")).startsWith("text/event-stream");
    }
  }

  /** The Tomcat of Spring Boot 3.5 never ends a request whose first asynchronous write fails. */
  @Test
  void aViewerWhoHasGoneBeforeThemLeavesNoRequestForAStopToWaitFor() throws IOException {
    try (var application =
        TestApplication.startLean(
            List.of(Slow.class, CatchAll.class, EndedRequests.class),
            "memberlist.ui.enabled=true")) {
      var context = application.context();
      var filter = context.getBean(Slow.class);
      try (var page = new Socket("127.0.0.1", application.port())) {
        page.setSoLinger(true, 0); // resets the connection, so that the first write fails
        page.getOutputStream()
            .write("GET /memberlist/events HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
        await().until(() -> filter.arrived);
      } finally {
        filter.gone.complete(null);
      }

      await().until(() -> context.getBean(EndedRequests.class).count.get() > 0);
      assertThat(context.getBean(CatchAll.class).handled).isEmpty();
    }
  }
}
