package io.memberlist.cli.decode;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.memberlist.Keyring;
import io.memberlist.cli.decode.Inspection.Part;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.NonceSource;
import io.memberlist.internal.codec.PacketEncoder;
import io.memberlist.internal.wire.CodecRefusal;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

class InspectionTest {

  private static final byte[] KEY = "0123456789abcdef".getBytes(US_ASCII);
  private static final Keyring PLAIN = Keyring.empty();

  @Test
  void treeOfAPacket() {
    var inspection =
        Dissection.ofPacket("", PLAIN, hex("0c04c039bb 0082a44e6f6465a162a55365714e6f01"));

    assertThat(inspection.tree())
        .isEqualTo(
            Map.of(
                "layers",
                List.of(Map.of("layer", "crc", "crc", "04c039bb", "ok", true)),
                "messages",
                List.of(Map.of("type", "ping", "fields", Map.of("Node", "b", "SeqNo", 1L)))));
  }

  private static String withFrame(String type, String frame) {
    var packet = type + "81 a44368616e c4" + "%02x".formatted(hex(frame).length) + frame;
    return InspectionText.of(Dissection.ofPacket("", PLAIN, hex(packet)), null, false);
  }

  @Test
  void theFramesOfChannelsAreExplained() {
    var numbers = "%016x".repeat(7).formatted(1, 2, 3, 4, 5, 11, 6);

    assertThat(withFrame("00", "03000162 0101" + numbers + "000161 000163 000000012a"))
        .containsSubsequence(
            "frame  forward",
            "target  b",
            "frame  data",
            "sender  a",
            "channel  c",
            "activity  resting",
            "offset  6",
            "payload  hex 000000012a");
    assertThat(withFrame("00", "0100" + numbers + "000161 0000")).contains("frame  hello");
    assertThat(withFrame("02", "0202" + numbers.substring(0, 64)))
        .containsSubsequence("frame  receipt", "status  not-open", "next  4");
    assertThat(withFrame("02", "09")).contains("channel frame: unknown frame type 9");
  }

  @Test
  void theReportsThatAFrameHoldsWholeAreExplained() {
    var header = "0100" + "%016x".repeat(7).formatted(1, 2, 3, 0, 0, 99, 0) + "000161 0012";
    var channel = HexFormat.of().formatHex("memberlist.witness".getBytes(US_ASCII));
    var report = "%016x%016x 000173 000163".formatted(7, 500);
    var payload = "00000016" + report + "00000019" + report + "000172 00000019 0000";

    assertThat(withFrame("00", header + channel + payload))
        .containsSubsequence(
            "reports 0",
            "report  ended-link",
            "sender  s",
            "session  0000000000000007",
            "channel  c",
            "lastMessageAgeNanos  500",
            "reports 1",
            "report  introduction",
            "receiver  r")
        .doesNotContain("reports 2");
  }

  @Test
  void treeOfARefusal() {
    var inspection = Dissection.ofPacket("", PLAIN, hex("07 02 0002 0002 0808 6301"));

    assertThat(inspection.messages()).hasSize(1);
    assertThat(inspection.tree().get("error"))
        .isEqualTo(
            Map.of(
                "class",
                "unsupported-type",
                "at",
                8L,
                "text",
                "message type 99 is not supported in a packet"));
  }

  @Test
  void partsKnowWhereTheyAre() {
    var inspection = Dissection.ofPacket("", PLAIN, hex("07 02 0008 0001 07020001000108 08 08"));

    assertThat(inspection.parts())
        .extracting(Part::depth, Part::offset, Part::length, Part::layer)
        .startsWith(tuple(0, 0, 15, true), tuple(1, 6, 8, true), tuple(2, 12, 1, false));
  }

  @Test
  void theKeyThatFitsIsNamed() {
    byte[] other = "fedcba9876543210".getBytes(US_ASCII);
    var sender = new CodecSettings("", false, Keyring.of(KEY), true, true, false, 1);
    var encoder = new PacketEncoder(() -> sender, NonceSource.secure());
    int length = encoder.encode(List.of(hex("086869")), false);
    byte[] packet = Arrays.copyOf(encoder.buffer(), length);

    var both = Keyring.of(List.of(KEY), other);
    assertThat(Dissection.ofPacket("", both, packet).layers().get(0)).containsEntry("key", 1);
    var wrong = Keyring.of(other);
    assertThat(Dissection.ofPacket("", wrong, packet).problem())
        .isNotNull()
        .satisfies(problem -> assertThat(problem.refusal()).isEqualTo(CodecRefusal.NO_KEY_FITS));
  }

  @Test
  void anotherLabelIsCalledAMismatchAndLookedInto() {
    var inspection = Dissection.ofPacket("", PLAIN, hex("f403 626c75 086869"));

    assertThat(inspection.layers())
        .containsExactly(Map.of("layer", "label", "label", "blu", "bytes", 5));
    assertThat(inspection.messages())
        .containsExactly(Map.of("type", "user", "payload", "6869", "payloadLength", 2));
    assertThat(inspection.problem())
        .isNotNull()
        .satisfies(problem -> assertThat(problem.refusal()).isEqualTo(CodecRefusal.LABEL_MISMATCH));
  }

  @Test
  void longPayloadsAreShortened() {
    byte[] packet = new byte[2050];
    packet[0] = 8;

    assertThat(Dissection.ofPacket("", PLAIN, packet).messages().get(0))
        .containsEntry("payload", "(2049 bytes, crc32 " + crcOfZeros(2049) + ")")
        .containsEntry("payloadLength", 2049);
  }

  private static String crcOfZeros(int length) {
    var crc = new CRC32();
    crc.update(new byte[length]);
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }

  @Test
  void unknownFieldsOfEveryKindAreShown() {
    byte[] packet =
        hex(
            "00 88 a161c2 a162cb3ff8000000000000 a163cb7ff8000000000000 a164c0 a165d40501"
                + " a166cfffffffffffffffffa167 82 a178 91ff 05 c3 a44e6f6465a1ff");

    var inspection = Dissection.ofPacket("", PLAIN, packet);

    var fields = (Map<?, ?>) inspection.messages().get(0).get("fields");
    assertThat(fields.toString())
        .isEqualTo(
            "{a=false, b=1.5, c=NaN, d=null, e="
                + fields.get("e")
                + ", f=18446744073709551615,"
                + " g={x=[-1], 5=true}, Node={hex=ff}}");
    assertThat(fields.get("e")).isEqualTo(Map.of("extension", 5L, "hex", "01"));
    assertThat(inspection.problem()).isNotNull();
  }

  @Test
  void whatAMemberAnswersHasNoLabel() {
    byte[] ack = hex("0282a75061796c6f6164c0a55365714e6f05");

    assertThat(Dissection.ofAnswer("blue", PLAIN, ack).problem()).isNull();
    assertThat(Dissection.ofDialled("blue", PLAIN, ack).problem()).isNotNull();
  }

  @Test
  void partsOfAStateExchangeThatWasCutShortAreShown() {
    var inspection =
        Dissection.ofDialled("", PLAIN, hex("06 81a54e6f64657302 81a44e616d65a161 81a44e61"));

    assertThat(inspection.messages().get(0))
        .containsEntry("header", Map.of("Nodes", 2L))
        .containsEntry("nodes", List.of(Map.of("Name", "a")));
    assertThat(inspection.problem())
        .isNotNull()
        .satisfies(
            problem -> assertThat(problem.refusal()).isEqualTo(CodecRefusal.PUSH_PULL_MALFORMED));
  }

  @Test
  void whateverIsDamagedIsShown() {
    var random = new Random(5);
    var settings = Keyring.of(KEY);
    var whole = hex("07 02 0010 0002 0082a44e6f6465a162a55365714e6f01 0808");
    for (int round = 0; round < 2000; round++) {
      var bytes = Arrays.copyOf(whole, random.nextInt(2 * whole.length));
      for (int i = random.nextInt(4); i > 0 && bytes.length > 0; i--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      }
      assertThat(Dissection.ofPacket("", settings, bytes).tree()).containsKey("messages");
      assertThat(Dissection.ofDialled("", PLAIN, bytes).tree()).containsKey("messages");
    }
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits.replace(" ", ""));
  }
}
