package io.memberlist.spring.internal.ui;

import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.web.servlet.function.ServerResponse;

/** The order between the page's writer and the server, which ends a stream on its own thread. */
class MvcSinkTest {

  private final ServerResponse.SseBuilder response = mock(ServerResponse.SseBuilder.class);
  private final MvcRoutes.Sink sink =
      new MvcRoutes.Sink(response, QuietDisconnect.register(new MockHttpServletRequest()));

  @Test
  void aResponseThatTheServerHasEndedIsLeftAlone() {
    sink.ended();

    assertThatIOException().isThrownBy(() -> sink.send(new Frame(null, "state", "{}")));
    assertThatIOException().isThrownBy(sink::heartbeat);
    sink.close();

    verifyNoInteractions(response);
  }

  @Test
  void anOpenResponseIsCompleted() {
    sink.close();

    verify(response).complete();
  }

  /** The write may wait for a viewer who reads nothing, or for a lock of the server's thread. */
  @Test
  void aBlockedWriteDoesNotKeepTheServersThread() throws IOException {
    doAnswer(
            write -> {
              var end = CompletableFuture.runAsync(sink::ended, task -> new Thread(task).start());
              await().atMost(Duration.ofSeconds(30)).until(end::isDone);
              return null;
            })
        .when(response)
        .send();

    sink.heartbeat();

    assertThatIOException().isThrownBy(sink::heartbeat);
  }
}
