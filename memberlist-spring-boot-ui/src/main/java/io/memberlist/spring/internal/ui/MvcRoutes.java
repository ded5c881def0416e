package io.memberlist.spring.internal.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

/** Serves the page, its assets and its event stream as functional routes of Spring MVC. */
final class MvcRoutes {

  private static final MediaType HTML = new MediaType(MediaType.TEXT_HTML, UTF_8);

  private final UiHub hub;
  private final String base;

  MvcRoutes(UiHub hub, String base) {
    this.hub = hub;
    this.base = base;
  }

  RouterFunction<ServerResponse> routes() {
    var page =
        RouterFunctions.route()
            .GET(base + "/", request -> page())
            .GET(base + "/events", this::events)
            .GET(base + "/state", this::state)
            .GET(base + "/owner", this::owner)
            .add(RouterFunctions.resources(base + "/**", UiPaths.ASSETS))
            .after((request, response) -> secured(request, response))
            .build();
    return base.isEmpty()
        ? page
        : RouterFunctions.route().GET(base, MvcRoutes::redirect).build().and(page);
  }

  /** Live data is never cached. Assets are revalidated, because they change with the jar. */
  private ServerResponse secured(ServerRequest request, ServerResponse response) {
    var path = request.path();
    boolean stream = path.endsWith("/events");
    boolean live = stream || path.endsWith("/state") || path.endsWith("/owner");
    return new SecuredResponse(response, live ? "no-store" : "no-cache", stream);
  }

  private static ServerResponse redirect(ServerRequest request) {
    return ServerResponse.status(HttpStatus.PERMANENT_REDIRECT)
        .location(UiPaths.index(request.uri()))
        .build();
  }

  private static ServerResponse page() {
    return ServerResponse.ok().contentType(HTML).body(UiPaths.INDEX);
  }

  private ServerResponse state(ServerRequest request) {
    return ServerResponse.ok()
        .contentType(MediaType.APPLICATION_JSON)
        .body(hub.stateJson(request.param("view").orElse(null)).getBytes(UTF_8));
  }

  private ServerResponse owner(ServerRequest request) {
    return ServerResponse.ok()
        .contentType(MediaType.APPLICATION_JSON)
        .body(
            hub.ownerJson(request.param("view").orElse(null), UiPaths.key(request::param))
                .join()
                .getBytes(UTF_8));
  }

  private ServerResponse events(ServerRequest request) {
    if (hub.full()) {
      return ServerResponse.status(HttpStatus.SERVICE_UNAVAILABLE)
          .header("Retry-After", UiPaths.RETRY_AFTER_SECONDS)
          .build();
    }
    var view = request.param("view").orElse(null);
    boolean traffic = request.param("traffic").filter("1"::equals).isPresent();
    var header = request.headers().firstHeader("Last-Event-ID");
    var lastEventId = header == null ? request.param("after").orElse(null) : header;
    var disconnect = QuietDisconnect.register(request.servletRequest());
    return ServerResponse.sse(
        sse -> {
          var sink = new Sink(sse, disconnect);
          sse.onComplete(sink::ended);
          sse.onError(error -> {
            sink.ended();
            disconnect.onError(error);
          });
          if (!hub.open(view, traffic, lastEventId, sink)) {
            sse.complete();
          }
        },
        Duration.ofMinutes(UiPaths.STREAM_MINUTES));
  }

  /** Writes to one response, only on the hub's threads. */
  static final class Sink implements PageSink {

    private static final long WRITE_WAIT_MILLIS = 1000;

    private final ServerResponse.SseBuilder sse;
    private final QuietDisconnect disconnect;

    /** Not a monitor, which has no timed wait. */
    private final Lock writing = new ReentrantLock();

    private volatile boolean ended;
    private boolean first = true;

    Sink(ServerResponse.SseBuilder sse, QuietDisconnect disconnect) {
      this.sse = sse;
      this.disconnect = disconnect;
    }

    /**
     * Refuses further writes, and waits briefly for one in progress. Tomcat reuses the response as
     * soon as its callbacks return, and a failing write would leave its exception there for the
     * next request. The wait needs its limit, because the write may be waiting for a viewer who
     * reads nothing, or for a lock that Spring holds during this call.
     */
    void ended() {
      ended = true;
      try {
        if (writing.tryLock(WRITE_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
          writing.unlock();
        }
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void send(Frame frame) throws IOException {
      writing.lock();
      try {
        requireOpen();
        if (first) {
          sse.retry(Duration.ofSeconds(2));
          first = false;
        }
        if (frame.id() != null) {
          sse.id(frame.id());
        }
        sse.event(frame.event()).data(frame.data());
      } finally {
        writing.unlock();
      }
    }

    @Override
    public void heartbeat() throws IOException {
      writing.lock();
      try {
        requireOpen();
        sse.comment("hb");
        sse.send();
      } finally {
        writing.unlock();
      }
    }

    private void requireOpen() throws IOException {
      if (ended) {
        throw new IOException("the client disconnected");
      }
    }

    @Override
    public void close() {
      if (!ended) { // Otherwise the response may already serve another request.
        ended = true;
        sse.complete();
      }
      disconnect.onClose();
    }
  }
}
