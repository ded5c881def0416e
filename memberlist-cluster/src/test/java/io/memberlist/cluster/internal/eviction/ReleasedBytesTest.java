package io.memberlist.cluster.internal.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.eviction.CacheMessage.Evict;
import io.memberlist.cluster.internal.eviction.CacheMessage.Id;
import io.memberlist.cluster.internal.eviction.CacheMessage.LastHeard;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Evictions and reports as the release writes them. Members exchange them during an upgrade, so a
 * new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final Id ID = new Id(7, 8);

  @Test
  void aClear() throws IOException {
    assertReleased(
        new Evict(ID, new Eviction("prices", null)),
        "01000000000000000700000000000000080006707269636573");
  }

  @Test
  void anEviction() throws IOException {
    assertReleased(
        new Evict(ID, new Eviction("prices", new KeyText("text", "größe"))),
        "0200000000000000070000000000000008000670726963657300047465787400076772c3b6c39f65");
  }

  @Test
  void aPutIsAnEvictionAndItsDigest() throws IOException {
    assertReleased(
        new Evict(ID, new Eviction("prices", new KeyText("text", "größe")).sparing(9)),
        "0200000000000000070000000000000008000670726963657300047465787400076772c3b6c39f65"
            + "0000000000000009");
  }

  @Test
  void aNoticeIsAnEvictionFromNoCache() throws IOException {
    var start = "02" + "00".repeat(16) + "0000";
    assertReleased(
        new CacheMessage.Reloads(new Reloading("prices", false)),
        start + "000772656c6f616473" + "0006707269636573");
    assertReleased(
        new CacheMessage.Reloads(new Reloading("prices", true)),
        start + "00056c6f616473" + "0006707269636573");
  }

  @Test
  void aClearInPlaceOfTooManyKeys() throws IOException {
    assertReleased(
        new Evict(ID, Eviction.overflowOf("prices")),
        "05000000000000000700000000000000080006707269636573");
  }

  @Test
  void aResetOfAManagerExceptForOneCache() throws IOException {
    var scope = List.of(new KeyText("", "caches"), new KeyText("", "größe"));

    assertReleased(
        new Evict(ID, Eviction.reset(scope)),
        "0200000000000000070000000000000008000000057265736574"
            + "00133a363a6361636865733a353a6772c3b6c39f65");
  }

  @Test
  void aReportOfTheLastEvictionHeard() throws IOException {
    assertReleased(
        new LastHeard(ID, "prices", "a", 500),
        "0300000000000000070000000000000008000670726963657300016100000000000001f4");
  }

  @Test
  void anEcho() throws IOException {
    assertReleased(new CacheMessage.Echo(ID), "04000000000000000700000000000000080000");
  }

  @Test
  void theMarkOfAnEvent() {
    for (boolean ownOnly : new boolean[] {false, true}) {
      var mark = new Mark(ID, 500, ownOnly);
      var hex = "0000000000000007000000000000000800000000000001f4" + (ownOnly ? "01" : "00");

      assertThat(HEX.formatHex(mark.encode())).isEqualTo(hex);
      assertThat(Mark.decode(HEX.parseHex(hex))).isEqualTo(mark);
    }
  }

  private static void assertReleased(CacheMessage message, String hex) throws IOException {
    assertThat(HEX.formatHex(message.encode())).isEqualTo(hex);
    assertThat(CacheMessage.decode(HEX.parseHex(hex))).isEqualTo(message);
  }
}
