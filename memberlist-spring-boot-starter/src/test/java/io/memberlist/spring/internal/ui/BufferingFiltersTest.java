package io.memberlist.spring.internal.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.TestApplication;
import jakarta.servlet.Filter;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.web.filter.CompositeFilter;
import org.springframework.web.filter.ShallowEtagHeaderFilter;
import org.springframework.web.util.ContentCachingResponseWrapper;

/** The live page behind servlet filters that keep a response until it is complete. */
@Tag("boot")
@Tag("sockets")
class BufferingFiltersTest {

  private static TestApplication application;

  static class Filters {

    /** Applies the filters that the request names, the outermost first. */
    @Bean
    Filter chosen() {
      Filter logging =
          (request, response, chain) -> {
            var kept = new ContentCachingResponseWrapper((HttpServletResponse) response);
            chain.doFilter(request, kept);
            kept.setIntHeader("Logged-Bytes", kept.getContentSize());
            kept.copyBodyToResponse();
          };
      Filter security =
          (request, response, chain) ->
              chain.doFilter(request, new LateHeader((HttpServletResponse) response));
      var filters =
          Map.of("etag", new ShallowEtagHeaderFilter(), "logging", logging, "security", security);
      return (request, response, chain) -> {
        var all = new CompositeFilter();
        all.setFilters(
            Stream.of(request.getParameter("filters").split(",")).map(filters::get).toList());
        all.doFilter(request, response, chain);
      };
    }
  }

  /** Like Spring Security's wrapper, it adds its header only if the body passes through it. */
  private static final class LateHeader extends HttpServletResponseWrapper {

    LateHeader(HttpServletResponse response) {
      super(response);
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
      setHeader("Strict-Transport-Security", "max-age=60");
      return super.getOutputStream();
    }
  }

  @BeforeAll
  static void start() {
    application = TestApplication.startLean(List.of(Filters.class), "memberlist.ui.enabled=true");
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  private static EventStream open(String path) throws Exception {
    return EventStream.open(
        URI.create("http://127.0.0.1:" + application.port() + "/memberlist/" + path), null);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"security,etag", "etag,security", "logging,security", "etag,logging,security"})
  void theStreamArrivesWithTheHeadersOfOtherFilters(String filters) throws Exception {
    try (var stream = open("events?filters=" + filters)) {
      assertThat(stream.await("hello").data()).startsWith("{");
      assertThat(stream.header("Content-Type")).startsWith("text/event-stream");
      assertThat(stream.header("Cache-Control")).isEqualTo("no-store");
      assertThat(stream.header("Strict-Transport-Security")).isEqualTo("max-age=60");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "page.js", "state"})
  void theFiltersStillSeeAllOtherAnswers(String path) throws Exception {
    try (var answer = open(path + "?filters=logging")) {
      assertThat(answer.header("Logged-Bytes")).asInt().isPositive();
    }
  }
}
