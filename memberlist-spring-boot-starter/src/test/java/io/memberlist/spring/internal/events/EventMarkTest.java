package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mark of an eviction is optional, and follows the event and its trace. */
class EventMarkTest {

  private static final HexFormat HEX = HexFormat.of();

  @ParameterizedTest
  @CsvSource({"'', false, 0000", "'', true, 0000", "0708, false, ''", "0708, true, ''"})
  void aMarkLeavesTheEventAndItsTraceAsTheyAre(String trace, boolean common, String emptyTrace) {
    var plain =
        new EventMessage(new UUID(1, 2), 6, "shop", "größe", "json", new byte[] {3, 4}, common)
            .withTrace(HEX.parseHex(trace))
            .encode();

    var marked = EventMessage.withMark(plain, HEX.parseHex("00010a"));

    assertThat(HEX.formatHex(marked)).isEqualTo(HEX.formatHex(plain) + emptyTrace + "00010a");
    assertThat(EventMessage.decode(marked).encode()).isEqualTo(plain);
    assertThat(HEX.formatHex(EventMessage.markOf(marked))).isEqualTo("00010a");
    assertThat(EventMessage.markOf(plain)).isEmpty();
  }
}
