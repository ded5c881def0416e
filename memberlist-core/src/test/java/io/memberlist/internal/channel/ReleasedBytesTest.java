package io.memberlist.internal.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.channel.Frame.Activity;
import io.memberlist.internal.channel.Frame.Status;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/**
 * Link reports and the codes in frames as the release writes them. Members exchange them during an
 * upgrade, so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final long NOW = 9000;

  @Test
  void aReportOfALinkToOneMember() {
    assertReleased(
        new LinkReport(7, "größe-1", "orders", 8500, "b"),
        "000000000000000700000000000001f400096772c3b6c39f652d3100066f7264657273000162");
  }

  @Test
  void aReportOfASessionThatHasEnded() {
    assertReleased(
        new LinkReport(7, "a", "orders", 8500, LinkReport.ANYBODY),
        "000000000000000700000000000001f400016100066f72646572730000");
  }

  /**
   * {@link FrameTest} has the bytes of each frame, in which a code is the position of its constant.
   */
  @Test
  void theCodesInFramesKeepTheirMeaning() {
    assertThat(Activity.values()).startsWith(Activity.ACTIVE, Activity.RESTING, Activity.CLOSED);
    assertThat(Status.values())
        .startsWith(Status.ACCEPTED, Status.BUSY, Status.NOT_OPEN, Status.NO_CHANNELS);
  }

  private static void assertReleased(LinkReport report, String hex) {
    assertThat(HEX.formatHex(report.encode(NOW))).isEqualTo(hex);
    assertThat(LinkReport.decode(HEX.parseHex(hex), NOW)).isEqualTo(report);
  }
}
