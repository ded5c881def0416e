package io.memberlist.cluster.internal.runnow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Members of different versions exchange these bytes, so a new format changes no sample. */
class RunMessageTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final String ID = "0000000000000007";
  private static final String NO_TIMES = "00".repeat(16);
  private static final String REQUEST = "01" + ID + "00076772c3b6c39f65" + NO_TIMES;

  @Test
  void aRequest() {
    assertWritten(new RunMessage(RunMessage.REQUEST, 7, "größe"), REQUEST);
  }

  @Test
  void aRunThatGoesOn() {
    assertWritten(new RunMessage(RunMessage.RUNNING, 7, ""), "02" + ID + "0000" + NO_TIMES);
  }

  @Test
  void theEndOfARun() {
    assertWritten(
        new RunMessage(RunMessage.ENDED, 7, "E", 1000, 5),
        "03" + ID + "000145" + "00000000000003e8" + "0000000000000005");
  }

  @Test
  void theFieldsOfALaterVersionAreIgnored() {
    assertThat(RunMessage.decode(HEX.parseHex(REQUEST + "ffff")))
        .contains(new RunMessage(RunMessage.REQUEST, 7, "größe"));
  }

  @Test
  void aMessageThatIsCutShortIsNotRead() {
    assertThat(RunMessage.decode(HEX.parseHex(REQUEST, 0, REQUEST.length() - 2))).isEmpty();
  }

  private static void assertWritten(RunMessage message, String hex) {
    assertThat(HEX.formatHex(message.encode())).isEqualTo(hex);
    assertThat(RunMessage.decode(HEX.parseHex(hex))).contains(message);
  }
}
