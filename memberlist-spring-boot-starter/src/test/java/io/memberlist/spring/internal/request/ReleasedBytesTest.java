package io.memberlist.spring.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.request.Codec;
import io.memberlist.cluster.request.RequestType;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.Question;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The bodies of requests and answers as the release writes them. Members exchange them during an
 * upgrade, so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();

  @ClusterRequest("stock")
  record Stock(String item, int least) implements Question<List<Long>> {}

  private final RequestType<Object, Object> type =
      new Payloads(List.of(), 1000).typeOf(Stock.class);

  @Test
  void aRequest() {
    assertReleased(
        type.request(),
        new Stock("größe", 3),
        "067265636f72640082a46974656da76772c3b6c39f65a56c6561737403");
  }

  @Test
  void anAnswer() {
    assertReleased(type.answer(), List.of(1L, 300L), "067265636f7264009201cd012c");
  }

  private static void assertReleased(Codec<Object> codec, Object value, String hex) {
    assertThat(HEX.formatHex(codec.writer().apply(value))).isEqualTo(hex);
    Object read = codec.reader().apply(HEX.parseHex(hex));
    assertThat(read).isEqualTo(value);
  }
}
