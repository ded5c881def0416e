package io.memberlist.internal.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectFailuresTest {

  @ParameterizedTest
  @CsvSource({
    "Connection refused, 1",
    "Connection refused: connect, 2100", // Windows
    "Connection refused: getsockopt, 3500", // Windows, over a slow link
    "Verbindungsaufbau abgelehnt, 50",
    "Verbindungsaufbau abgelehnt, 2100"
  })
  void aRefusalStaysARefusalHoweverLate(String text, long millis) {
    var refused = new ConnectException(text);

    assertThat(ConnectFailures.classify(refused, Duration.ofMillis(millis), "10.0.0.1:7946"))
        .isSameAs(refused);
  }

  @ParameterizedTest
  @CsvSource({
    "Connection timed out: connect, 21000",
    "Connection timed out, 1000",
    "Die Wartezeit ist abgelaufen, 3000"
  })
  void theSystemsOwnTimeoutIsNoRefusalInAnyLanguage(String text, long millis) {
    var failure = new ConnectException(text);

    assertThat(ConnectFailures.classify(failure, Duration.ofMillis(millis), "10.0.0.1:7946"))
        .isInstanceOf(SocketTimeoutException.class)
        .hasMessageContaining("10.0.0.1:7946")
        .hasCause(failure);
  }
}
