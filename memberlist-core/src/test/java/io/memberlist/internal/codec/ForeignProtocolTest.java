package io.memberlist.internal.codec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignProtocolTest {

  @ParameterizedTest
  @CsvSource({
    "GET /metrics HTTP/1.1, HTTP",
    "HEAD / HTTP/1.0, HTTP",
    "PRI * HTTP/2.0, HTTP",
    "\\26\\3\\1\\2, TLS",
    "SSH-2.0-OpenSSH_9.6, SSH",
    "*1\\r\\n$4\\r\\nPING, Redis",
    "PROXY TCP4 10.0.0.1, the PROXY",
    "hello, plain text",
  })
  void aNodeThatSpeaksAnotherProtocolIsRecognised(String escaped, String protocol)
      throws IOException {
    var start = escaped.translateEscapes();
    var stream = ForeignProtocol.rewindable(new ByteArrayInputStream(start.getBytes(ISO_8859_1)));

    assertThat(stream.read()).isEqualTo(start.charAt(0));

    assertThat(ForeignProtocol.of(stream)).startsWith(protocol).doesNotContain("\n");
  }

  /** A label, an exchange, a ping, an encrypted and a compressed message, and nothing at all. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "f40470726f64",
        "0683a44a6f696e",
        "0082a55365714e6f",
        "0a0000002d01",
        "09",
        "0a",
        ""
      })
  void memberlistsOwnBeginningsAreNot(String hex) {
    var start = HexFormat.of().parseHex(hex);

    assertThat(ForeignProtocol.of(start, 0, start.length)).isNull();
  }

  @Test
  void readingGoesOnAsBefore() throws IOException {
    var bytes = "a stream that is longer than its beginning".getBytes(ISO_8859_1);

    assertThat(ForeignProtocol.rewindable(new ByteArrayInputStream(bytes)).readAllBytes())
        .isEqualTo(bytes);
  }
}
