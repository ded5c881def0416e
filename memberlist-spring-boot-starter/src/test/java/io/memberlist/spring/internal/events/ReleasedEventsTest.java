package io.memberlist.spring.internal.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.codec.RecordClusterEventCodec;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * Cluster events as the release writes them. Members exchange them during an upgrade, so a new
 * format adds a sample and changes none.
 */
class ReleasedEventsTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final UUID ID = new UUID(1, 2);
  private static final byte[] BODY = {3, 4};

  enum State {
    OPEN
  }

  record Placed(String id, long count, boolean paid, State state, List<String> items, Instant at) {}

  @Test
  void anEventForAll() {
    assertReleased(
        new EventMessage(ID, 1_700_000_000_000L, EventMessage.ALL, "placed", "json", BODY, false),
        "01000000000000000100000000000000020000018bcfe5680000000006706c6163656400046a736f"
            + "6e000000020304ffffffff");
  }

  @Test
  void anEventForOneMemberInTheCommonForm() {
    assertReleased(
        new EventMessage(ID, 6, EventMessage.ONE_MEMBER, "größe", "json", BODY, true),
        "0100000000000000010000000000000002000000000000000600012000076772c3b6c39f6500046a"
            + "736f6e00000002030400000000");
  }

  @Test
  void anEventWithATrace() {
    assertReleased(
        new EventMessage(ID, 6, "shop", "placed", "json", BODY, false).withTrace(new byte[] {7, 8}),
        "01000000000000000100000000000000020000000000000006000473686f700006706c6163656400"
            + "046a736f6e000000020304ffffffff00020708");
  }

  @Test
  void theBodyOfARecord() {
    var hex =
        "86a26964a76772c3b6c39f65a5636f756e74cd012ca470616964c3a57374617465a44f50454ea569"
            + "74656d7391a161a26174b4313937302d30312d30315430303a30303a30375a";
    var codec = new RecordClusterEventCodec();
    var event = new Placed("größe", 300, true, State.OPEN, List.of("a"), Instant.ofEpochSecond(7));

    assertThat(HEX.formatHex(codec.write(event))).isEqualTo(hex);
    assertThat(codec.read(HEX.parseHex(hex), Placed.class)).isEqualTo(event);
  }

  private static void assertReleased(EventMessage event, String hex) {
    assertThat(HEX.formatHex(event.encode())).isEqualTo(hex);
    assertThat(EventMessage.decode(HEX.parseHex(hex))).usingRecursiveComparison().isEqualTo(event);
  }
}
