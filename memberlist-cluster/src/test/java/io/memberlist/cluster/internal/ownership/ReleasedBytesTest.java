package io.memberlist.cluster.internal.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Announcements of ownership as the release writes them. Members exchange them during an upgrade,
 * so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();

  @Test
  void aQuestion() throws IOException {
    assertReleased(
        new Announcement("orders", false, List.of(), ShardAssignment.EMPTY),
        Announcement.ASK,
        "0100066f726465727300000000");
  }

  @Test
  void anAnswerWithShardsAndARoster() throws IOException {
    assertReleased(
        new Announcement(
            "orders",
            true,
            List.of(new ShardSet("tenants", 64)),
            new ShardAssignment(new long[] {-2, 5})),
        Announcement.TELL,
        "0200066f72646572730101000774656e616e7473000000400002fffffffffffffffe000000000000"
            + "0005");
  }

  private static void assertReleased(Announcement announcement, byte type, String hex)
      throws IOException {
    assertThat(HEX.formatHex(announcement.encode(type))).isEqualTo(hex);
    assertThat(Announcement.decode(HEX.parseHex(hex))).isEqualTo(announcement);
  }
}
