package io.memberlist.cluster.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.request.RequestMessage.Failure;
import io.memberlist.cluster.internal.request.RequestMessage.Question;
import io.memberlist.cluster.internal.request.RequestMessage.Trace;
import io.memberlist.cluster.internal.request.RequestMessage.Value;
import io.memberlist.cluster.request.Answer.Failure.Cause;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/**
 * Requests and their answers as the release writes them. Members exchange them during an upgrade,
 * so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();

  @Test
  void aQuestion() {
    assertReleased(
        new Question(7, 5000, "größe", new byte[] {1, 2}),
        "01000000000000000700001388076772c3b6c39f650102");
  }

  @Test
  void theTraceBeforeAQuestion() {
    assertReleased(new Trace(7, new byte[] {5, 6}), "02000000000000000000000000000000070506");
  }

  @Test
  void aValue() {
    assertReleased(new Value(7, new byte[] {3, 4}), "0200000000000000070304");
  }

  @Test
  void aFailure() {
    assertReleased(
        new Failure(7, Cause.BAD_REQUEST, "zu groß"), "030000000000000007027a752067726fc39f");
  }

  @Test
  void theCodesOfCausesKeepTheirMeaning() {
    assertThat(Cause.values())
        .startsWith(
            Cause.NO_HANDLER,
            Cause.BUSY,
            Cause.BAD_REQUEST,
            Cause.HANDLER_FAILED,
            Cause.BAD_ANSWER);
  }

  private static void assertReleased(RequestMessage message, String hex) {
    assertThat(HEX.formatHex(message.encode())).isEqualTo(hex);
    assertThat(RequestMessage.decode(HEX.parseHex(hex)))
        .hasSameClassAs(message)
        .usingRecursiveComparison()
        .isEqualTo(message);
  }
}
