package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.net.ConnectFailures;
import io.memberlist.transport.Address;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StreamFailedExceptionTest {

  private static Throwable failure(String text, long millis) {
    var to = new Address(new InetSocketAddress("127.0.0.1", 7946), null);
    var cause =
        ConnectFailures.classify(
            new ConnectException(text), Duration.ofMillis(millis), to.toString());
    return StreamFailedException.of(to, cause, false, Duration.ofSeconds(10));
  }

  @Test
  void aRefusalThatTakesAsLongAsOnWindowsIsReportedAsOne() {
    assertThat(failure("Connection refused: connect", 2100)).hasMessage("connection refused");
  }

  @Test
  void aTimeoutOfTheSystemNamesTheTimeThatApplied() {
    assertThat(failure("Connection timed out", 3100)).hasMessage("timed out after 3.1 s");
  }
}
