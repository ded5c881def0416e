package io.memberlist.spring.internal.ui;

import jakarta.servlet.ServletRequest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.DeferredResultProcessingInterceptor;
import org.springframework.web.context.request.async.WebAsyncUtils;

/**
 * Ends one event stream normally when its page has been closed. Spring would pass the failed write
 * to the application's exception handlers. {@code SseBuilder.complete()} cannot prevent it, because
 * it does nothing after a failed write.
 */
final class QuietDisconnect implements DeferredResultProcessingInterceptor {

  private final boolean jetty;
  private volatile @Nullable DeferredResult<?> stream;

  private QuietDisconnect(boolean jetty) {
    this.jetty = jetty;
  }

  /** Creates the instance for a request whose stream has not begun yet. */
  static QuietDisconnect register(ServletRequest request) {
    var server = String.valueOf(request.getServletContext().getServerInfo());
    var disconnect = new QuietDisconnect(server.startsWith("jetty"));
    WebAsyncUtils.getAsyncManager(request)
        .registerDeferredResultInterceptor(QuietDisconnect.class, disconnect);
    return disconnect;
  }

  @Override
  public <T> void beforeConcurrentHandling(NativeWebRequest request, DeferredResult<T> result) {
    stream = result;
  }

  /**
   * Completes the stream if the connection has failed. Call this from the stream's error callback:
   * Spring runs that before it makes the error the result, and the first result wins.
   */
  void onError(Throwable error) {
    if (error instanceof IOException) {
      end();
    }
  }

  /**
   * Completes the stream on Jetty, which reports no failed write. Tomcat does, and forbids other
   * threads to complete the stream while it does so.
   */
  void onClose() {
    if (jetty) {
      end();
    }
  }

  private void end() {
    var present = stream;
    if (present != null) {
      present.setResult(null);
    }
  }
}
