package io.memberlist.cluster.internal.runnow;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.RunNowException.Reason;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/**
 * The messages of a run on demand as the release writes them. Members exchange them during an
 * upgrade, so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final String NO_RUN = "00000000000000000000000000000000";

  @Test
  void aRequest() {
    assertReleased(
        new RunMessage(RunMessage.REQUEST, 7, "größe"),
        "01000000000000000700076772c3b6c39f65" + NO_RUN);
  }

  @Test
  void aDirectCallWithItsAge() {
    assertReleased(
        new RunMessage(RunMessage.REQUEST, 7, "a", 0, 500),
        "010000000000000007000161000000000000000000000000000001f4");
  }

  @Test
  void aRunThatGoesOn() {
    assertReleased(new RunMessage(RunMessage.RUNNING, 7, ""), "0200000000000000070000" + NO_RUN);
  }

  @Test
  void aRunThatHasFailed() {
    assertReleased(
        new RunMessage(RunMessage.ENDED, 7, "E", 1000, 5),
        "03000000000000000700014500000000000003e80000000000000005");
  }

  @Test
  void aRefusal() {
    assertReleased(
        new RunMessage(RunMessage.REFUSED, 7, Reason.UNKNOWN_JOB.name()),
        "040000000000000007000b554e4b4e4f574e5f4a4f42" + NO_RUN);
  }

  /** The release ignores what follows a message, so that is where new fields go. */
  private static void assertReleased(RunMessage message, String hex) {
    assertThat(HEX.formatHex(message.encode())).startsWith(hex);
    assertThat(RunMessage.decode(HEX.parseHex(hex))).contains(message);
  }
}
