package io.memberlist.spring.internal.ui;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.ServletResponseWrapper;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import org.springframework.web.util.ContentCachingResponseWrapper;

/** Writes past a filter's buffer, which would keep an event stream until the stream has ended. */
final class UnbufferedResponse extends HttpServletResponseWrapper {

  private final ContentCachingResponseWrapper buffer;

  private UnbufferedResponse(ContentCachingResponseWrapper buffer) {
    super(buffer);
    this.buffer = buffer;
  }

  /**
   * Bypasses each buffer within a response. All wrappers stay in the chain, because Spring Security
   * adds its headers in one, and a filter looks for its buffer when the stream ends.
   */
  static void bypassBuffers(ServletResponseWrapper response) {
    ServletResponse inner = response;
    while (inner instanceof ServletResponseWrapper outer) {
      inner = outer.getResponse();
      if (inner instanceof ContentCachingResponseWrapper buffer) {
        outer.setResponse(new UnbufferedResponse(buffer));
      }
    }
  }

  @Override
  public ServletOutputStream getOutputStream() throws IOException {
    return buffer.getResponse().getOutputStream();
  }

  @Override
  public void flushBuffer() throws IOException {
    buffer.getResponse().flushBuffer();
  }
}
