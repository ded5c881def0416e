package io.memberlist.spring.internal.ui;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.converter.ByteArrayHttpMessageConverter;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.ResourceHttpMessageConverter;
import org.springframework.http.converter.ResourceRegionHttpMessageConverter;
import org.springframework.util.MultiValueMap;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Adds the page's security headers and {@code Cache-Control} to a response. It is a wrapper because
 * the headers of Spring's responses are read-only. It also writes the body with converters of its
 * own, because the application's may lack one for files, or turn bytes into JSON.
 */
final class SecuredResponse implements ServerResponse {

  private static final List<HttpMessageConverter<?>> CONVERTERS =
      List.of(
          new ByteArrayHttpMessageConverter(),
          new ResourceHttpMessageConverter(),
          new ResourceRegionHttpMessageConverter());

  private final ServerResponse response;
  private final String cacheControl;
  private final boolean stream;

  SecuredResponse(ServerResponse response, String cacheControl, boolean stream) {
    this.response = response;
    this.cacheControl = cacheControl;
    this.stream = stream;
  }

  @Override
  public HttpStatusCode statusCode() {
    return response.statusCode();
  }

  /** Spring 6 requires this method, which Spring 7 has removed. */
  public int rawStatusCode() {
    return statusCode().value();
  }

  @Override
  public HttpHeaders headers() {
    return response.headers();
  }

  @Override
  public MultiValueMap<String, Cookie> cookies() {
    return response.cookies();
  }

  @Override
  public @Nullable ModelAndView writeTo(
      HttpServletRequest request, HttpServletResponse target, Context context)
      throws ServletException, IOException {
    UiPaths.HEADERS.forEach(target::setHeader);
    target.setHeader(HttpHeaders.CACHE_CONTROL, cacheControl);
    var fixed = new FixedCacheControl(target);
    if (stream) {
      UnbufferedResponse.bypassBuffers(fixed);
      if (statusCode().is2xxSuccessful() && !commit(fixed)) {
        return null;
      }
    }
    return response.writeTo(request, fixed, () -> CONVERTERS);
  }

  /**
   * Sends a stream's headers on the request's thread, where filters may still set some. Returns
   * false if the client has gone. Tomcat would never end the request if it were already
   * asynchronous when this write fails.
   */
  private static boolean commit(HttpServletResponse target) {
    target.setContentType(MediaType.TEXT_EVENT_STREAM_VALUE);
    try {
      target.getOutputStream().flush();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static final class FixedCacheControl extends HttpServletResponseWrapper {
    FixedCacheControl(HttpServletResponse response) {
      super(response);
    }

    @Override
    public void addHeader(String name, String value) {
      if (!name.equalsIgnoreCase(HttpHeaders.CACHE_CONTROL)) {
        super.addHeader(name, value);
      }
    }

    @Override
    public void setHeader(String name, String value) {
      if (!name.equalsIgnoreCase(HttpHeaders.CACHE_CONTROL)) {
        super.setHeader(name, value);
      }
    }
  }
}
