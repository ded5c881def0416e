package io.memberlist.cluster.internal.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.request.Codec;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * The steps of a key rotation and their reports as the release writes them. Members exchange them
 * during an upgrade, so a new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final byte[] KEY = HEX.parseHex("000102030405060708090a0b0c0d0e0f");

  @Test
  void aStep() {
    assertReleased(
        Step.TYPE.request(),
        new Step(Step.Kind.INSTALL, Map.of("a", 7L), Fingerprints.of(KEY), KEY),
        "0007494e5354414c4c00000001000161000000000000000700106265343563623236303562663336"
            + "626510000102030405060708090a0b0c0d0e0f");
  }

  @Test
  void aReport() {
    assertReleased(
        Step.TYPE.answer(),
        new Report(
            "busy", 7, List.of(Fingerprints.of(KEY)), List.of("b", "c"), List.of("größe-1"), true),
        "00046275737900000000000000070000000100106265343563623236303562663336626500000002"
            + "0001620001630000000100096772c3b6c39f652d3101");
  }

  @Test
  void theRequestAndItsStepsKeepTheirNames() {
    assertThat(Step.TYPE.name()).isEqualTo("step");
    assertThat(Step.Kind.values())
        .extracting(Step.Kind::name)
        .contains("CLAIM", "INSTALL", "USE", "DRAIN", "REMOVE", "UNDO");
  }

  private static <T> void assertReleased(Codec<T> codec, T value, String hex) {
    assertThat(HEX.formatHex(codec.writer().apply(value))).isEqualTo(hex);
    T read = codec.reader().apply(HEX.parseHex(hex));
    assertThat(read).usingRecursiveComparison().isEqualTo(value);
  }
}
