package io.memberlist.spring.internal.ui;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.springframework.context.ApplicationContext;
import org.springframework.core.codec.ByteArrayEncoder;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.codec.EncoderHttpMessageWriter;
import org.springframework.http.codec.HttpMessageWriter;
import org.springframework.http.codec.ResourceHttpMessageWriter;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.http.codec.ServerSentEventHttpMessageWriter;
import org.springframework.web.reactive.function.BodyInserters;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerRequest;
import org.springframework.web.reactive.function.server.ServerResponse;
import org.springframework.web.reactive.result.view.ViewResolver;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;

/** Serves the page, its assets and its event stream as functional routes of WebFlux. */
final class WebFluxRoutes {

  private static final MediaType HTML = new MediaType(MediaType.TEXT_HTML, UTF_8);

  private final UiHub hub;
  private final String base;
  private final ApplicationContext application;

  /** Creates routes for the web server of the given context only. */
  WebFluxRoutes(UiHub hub, String base, ApplicationContext application) {
    this.hub = hub;
    this.base = base;
    this.application = application;
  }

  /**
   * Filters by context, because WebFlux would also serve the application's routes on a separate
   * management port.
   */
  RouterFunction<ServerResponse> routes() {
    return RouterFunctions.nest(
        request -> {
          var requestContext = request.exchange().getApplicationContext();
          return requestContext == null || requestContext == application;
        },
        all());
  }

  private RouterFunction<ServerResponse> all() {
    var routes =
        RouterFunctions.route()
            .GET(
                base + "/",
                request ->
                    secured(ServerResponse.ok())
                        .contentType(HTML)
                        .cacheControl(CacheControl.noCache())
                        .bodyValue(UiPaths.INDEX))
            .GET(base + "/events", this::events)
            .GET(base + "/state", this::state)
            .GET(base + "/owner", this::owner)
            .add(
                RouterFunctions.resources(
                    base + "/**",
                    UiPaths.ASSETS,
                    (resource, headers) -> {
                      headers.setCacheControl(CacheControl.noCache());
                      UiPaths.HEADERS.forEach(headers::set);
                    }))
            .filter((request, next) -> next.handle(request).flatMap(OwnWriters::wrap))
            .build();
    return base.isEmpty()
        ? routes
        : RouterFunctions.route().GET(base, WebFluxRoutes::redirect).build().and(routes);
  }

  private static Mono<ServerResponse> redirect(ServerRequest request) {
    return ServerResponse.permanentRedirect(UiPaths.index(request.uri())).build();
  }

  private static ServerResponse.BodyBuilder secured(ServerResponse.BodyBuilder response) {
    return response.headers(headers -> UiPaths.HEADERS.forEach(headers::set));
  }

  private Mono<ServerResponse> state(ServerRequest request) {
    return secured(ServerResponse.ok())
        .contentType(MediaType.APPLICATION_JSON)
        .cacheControl(CacheControl.noStore())
        .bodyValue(hub.stateJson(request.queryParam("view").orElse(null)).getBytes(UTF_8));
  }

  private Mono<ServerResponse> owner(ServerRequest request) {
    var view = request.queryParam("view").orElse(null);
    return Mono.fromFuture(hub.ownerJson(view, UiPaths.key(request::queryParam)))
        .flatMap(json ->
            secured(ServerResponse.ok())
                .contentType(MediaType.APPLICATION_JSON)
                .cacheControl(CacheControl.noStore())
                .bodyValue(json.getBytes(UTF_8)));
  }

  private Mono<ServerResponse> events(ServerRequest request) {
    if (hub.full()) {
      return ServerResponse.status(HttpStatus.SERVICE_UNAVAILABLE)
          .header("Retry-After", UiPaths.RETRY_AFTER_SECONDS)
          .build();
    }
    var view = request.queryParam("view").orElse(null);
    boolean traffic = request.queryParam("traffic").filter("1"::equals).isPresent();
    var header = request.headers().firstHeader("Last-Event-ID");
    var lastEventId = header == null ? request.queryParam("after").orElse(null) : header;
    Flux<ServerSentEvent<String>> events =
        Flux.<ServerSentEvent<String>>create(
                emitter -> {
                  if (!hub.open(view, traffic, lastEventId, new Sink(emitter))) {
                    emitter.complete();
                  }
                },
                FluxSink.OverflowStrategy.ERROR)
            .take(Duration.ofMinutes(UiPaths.STREAM_MINUTES));
    return secured(ServerResponse.ok())
        .cacheControl(CacheControl.noStore())
        .header("X-Accel-Buffering", "no")
        .contentType(MediaType.TEXT_EVENT_STREAM)
        .body(BodyInserters.fromServerSentEvents(events));
  }

  /** Replaces the application's codecs, which may lack one for files, or turn bytes into JSON. */
  private static final class OwnWriters implements ServerResponse.Context {

    private static final List<HttpMessageWriter<?>> WRITERS =
        List.of(
            new EncoderHttpMessageWriter<>(new ByteArrayEncoder()),
            new ResourceHttpMessageWriter(),
            new ServerSentEventHttpMessageWriter());

    static Mono<ServerResponse> wrap(ServerResponse response) {
      return ServerResponse.from(response)
          .build((exchange, context) -> response.writeTo(exchange, new OwnWriters()));
    }

    @Override
    public List<HttpMessageWriter<?>> messageWriters() {
      return WRITERS;
    }

    @Override
    public List<ViewResolver> viewResolvers() {
      return List.of();
    }
  }

  /** Writes to one response, and waits for the connection's demand so that nothing is buffered. */
  private static final class Sink implements PageSink {

    private static final int MAX_PERMITS = 1 << 20;

    private final FluxSink<ServerSentEvent<String>> emitter;
    private final Semaphore demand = new Semaphore(0);
    private boolean first = true;

    Sink(FluxSink<ServerSentEvent<String>> emitter) {
      this.emitter = emitter;
      emitter.onRequest(n -> demand.release((int) Math.min(n, MAX_PERMITS)));
      emitter.onDispose(() -> demand.release(MAX_PERMITS));
    }

    @Override
    public void send(Frame frame) throws IOException {
      var event = ServerSentEvent.builder(frame.data()).event(frame.event());
      if (frame.id() != null) {
        event.id(frame.id());
      }
      if (first) {
        event.retry(Duration.ofSeconds(2));
        first = false;
      }
      emit(event.build());
    }

    @Override
    public void heartbeat() throws IOException {
      emit(ServerSentEvent.<String>builder().comment("hb").build());
    }

    private void emit(ServerSentEvent<String> event) throws IOException {
      try {
        demand.acquire();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("the client stopped reading", e);
      }
      if (emitter.isCancelled()) {
        throw new IOException("the client disconnected");
      }
      emitter.next(event);
    }

    @Override
    public void close() {
      emitter.complete();
    }
  }
}
