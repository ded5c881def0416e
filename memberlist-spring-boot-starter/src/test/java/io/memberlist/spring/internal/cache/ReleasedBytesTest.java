package io.memberlist.spring.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.memberlist.channel.Channel;
import io.memberlist.spring.internal.cache.CacheMessage.Evict;
import io.memberlist.spring.internal.cache.CacheMessage.Id;
import io.memberlist.spring.internal.cache.CacheMessage.LastHeard;
import io.memberlist.test.VirtualCluster;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.cache.interceptor.SimpleKey;

/**
 * Evictions, their keys, reports and the roll call as release 09d45f0a wrote them. Old and new
 * members exchange them during an upgrade, so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final Id ID = new Id(7, 8);

  enum Size {
    LARGE
  }

  record Article(long id, Size size) {}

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
  void aReportOfTheLastEvictionHeard() throws IOException {
    assertReleased(
        new LastHeard(ID, "prices", "a", 500),
        "0300000000000000070000000000000008000670726963657300016100000000000001f4");
  }

  @Test
  void aKeyOfSeveralArguments() {
    var key =
        new SimpleKey(
            new Article(1, Size.LARGE),
            List.of(2, true),
            Map.of("a", new BigDecimal("1.50")),
            new UUID(1, 2),
            LocalDate.of(2026, 1, 31));
    var released =
        new KeyText(
            "arguments",
            "record:62:4ae8daf2:8:b89de528long:1:1enum:27:d824f385:5:LARGE:8:abe9050flist:21:"
                + "int:1:2boolean:4:truemap:30:list:22:text:1:adecimal:4:1.50uuid:36:00000000-0000-"
                + "0001-0000-000000000002date:10:2026-01-31");
    var codec = new KeyCodec();

    assertThat(Objects.requireNonNull(codec.write(key)).text()).isEqualTo(released.text());
    assertThat(codec.write(key)).isEqualTo(released);
    assertThat(codec.read(released)).isEqualTo(key);
  }

  @Test
  void anEmptyRollCallIsAnsweredWithTheNanosecondsSinceTheStart() {
    try (var cluster = VirtualCluster.of(1).nodes(2).joined()) {
      var answers = new ArrayList<String>();
      var caller =
          cluster
              .node("node-1")
              .memberlist()
              .channel(
                  "memberlist.caches.roll-call",
                  (sender, bytes) -> answers.add(HEX.formatHex(bytes)));
      var clock = mock(Channel.class);
      when(clock.nanoTime()).thenReturn(1000L, 1258L);
      var called =
          new RollCall(cluster.node("node-2").memberlist(), clock, member -> true, name -> {});
      called.started();

      caller.send("node-2", new byte[0]);
      cluster.awaitUntil(() -> !answers.isEmpty(), Duration.ofSeconds(10));

      assertThat(answers).containsExactly("0000000000000102");
    }
  }

  private static void assertReleased(CacheMessage message, String hex) throws IOException {
    assertThat(HEX.formatHex(message.encode())).isEqualTo(hex);
    assertThat(CacheMessage.decode(HEX.parseHex(hex))).isEqualTo(message);
  }
}
