package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Events with the mark of an eviction, and the notice of dropped events, as the release writes
 * them. Members exchange them during an upgrade, so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final EventMessage EVENT =
      new EventMessage(new UUID(1, 2), 6, "shop", "placed", "json", new byte[] {3, 4}, false);
  private static final String BEFORE_THE_TRACE =
      "01000000000000000100000000000000020000000000000006000473686f700006706c6163656400"
          + "046a736f6e000000020304ffffffff";
  private static final String MARK = "0000000000000007000000000000000800000000000001f401";

  @Test
  void aMarkFollowsAnEmptyTrace() {
    assertReleased(EVENT, BEFORE_THE_TRACE + "0000" + MARK);
  }

  @Test
  void aMarkFollowsATrace() {
    assertReleased(EVENT.withTrace(new byte[] {7, 8}), BEFORE_THE_TRACE + "00020708" + MARK);
  }

  @Test
  void theNoticeOfDroppedEventsHasNoBody() {
    var dropped = "00126d656d6265726c6973743a64726f70706564";
    var hex = "01" + "00".repeat(24) + dropped.repeat(3) + "00000000ffffffff";

    assertThat(HEX.formatHex(EventMessage.droppedNotice())).isEqualTo(hex);
    assertThat(EventMessage.decode(HEX.parseHex(hex)).target()).isEqualTo(EventMessage.DROPPED);
  }

  private static void assertReleased(EventMessage event, String hex) {
    assertThat(HEX.formatHex(EventMessage.withMark(event.encode(), HEX.parseHex(MARK))))
        .isEqualTo(hex);
    assertThat(EventMessage.decode(HEX.parseHex(hex))).usingRecursiveComparison().isEqualTo(event);
    assertThat(HEX.formatHex(EventMessage.markOf(HEX.parseHex(hex)))).isEqualTo(MARK);
  }
}
