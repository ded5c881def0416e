package io.memberlist.cli.decode;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Keyring;
import io.memberlist.cli.Cli;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.NonceSource;
import io.memberlist.internal.codec.PacketEncoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecodeCommandTest {

  private static final String PING = "0082a44e6f6465a162a55365714e6f01";
  private static final Map<String, Object> PING_TREE =
      Map.of("type", "ping", "fields", Map.of("Node", "b", "SeqNo", 1L));

  @Test
  void linesOfStandardInputAreDecodedOneByOne() {
    var result = Cli.runWithInput(PING + "\n\n 08 6869 \n", "decode", "--json");

    assertThat(result.exitCode()).isZero();
    assertThat(result.objects())
        .containsExactly(
            Map.of("layers", List.of(), "messages", List.of(PING_TREE)),
            Map.of(
                "layers",
                List.of(),
                "messages",
                List.of(Map.of("type", "user", "payload", "6869", "payloadLength", 2L))));
  }

  @Test
  void theInputBehindAFlawedOneIsDecodedToo() {
    var result = Cli.runWithInput("63\n" + PING + "\n", "decode", "--json");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.objects()).hasSize(2);
    assertThat(result.objects().get(1).get("messages")).isEqualTo(List.of(PING_TREE));
  }

  @Test
  void aLineThatIsNotHexIsNamedAndPassedOver() {
    var result = Cli.runWithInput(PING + "\nxyz\n" + PING, "decode", "--json");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.objects()).hasSize(2);
    assertThat(result.err().lines()).containsExactly("line 2 is not hex: \"xyz\"");
  }

  @Test
  void anArgumentThatIsNotHexIsWrongUsageBeforeAnythingIsDecoded() {
    var result = Cli.run("decode", PING, "xyz");

    assertThat(result.exitCode()).isEqualTo(2);
    assertThat(result.out()).isEmpty();
  }

  @Test
  void aPacketOfNoBytes() {
    var result = Cli.run("decode", "--json", "");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.object().get("error"))
        .isEqualTo(Map.of("class", "empty-message", "at", 0L, "text", "missing type byte"));
  }

  @Test
  void theHumanFormIsATreeWithOffsets() {
    var result = Cli.run("decode", "07 02 0010 0002" + PING + "0869");

    assertThat(result.lines())
        .containsExactly(
            "     0  compound (24 bytes)",
            "          parts  2",
            "          lengths  [16, 2]",
            "     6    ping (16 bytes)",
            "            fields",
            "              Node  b",
            "              SeqNo  1",
            "    22    user (2 bytes)",
            "            payload  69",
            "            payloadLength  1",
            "");
  }

  @Test
  void aFlawIsShownAtItsOffset() {
    var result = Cli.run("decode", "07 02 0001 0002 63 0869");

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.lines())
        .contains(
            "     6  unsupported-type: message type 99 is not supported in a packet",
            "     7    user (2 bytes)");
  }

  @Test
  void namesCannotControlTheTerminal() {
    var result = Cli.runAtTerminal("decode", "0081a44e6f6465a61b5b326a0762");

    assertThat(result.out()).contains("\\u001b[2j\\u0007b").contains("\u001b[1mping\u001b[0m");
  }

  @Test
  void streamsOfBothSides() {
    var ack = "0282a75061796c6f6164c0a55365714e6f05";

    assertThat(Cli.run("decode", "--stream", ack).exitCode()).isZero();
    assertThat(Cli.run("decode", "--answer", "--label", "blue", ack).exitCode()).isZero();
    var missing = Cli.run("decode", "--stream", "--label", "blue", "--json", ack);
    assertThat(missing.exitCode()).isEqualTo(1);
    assertThat(missing.object().get("error")).asString().contains("label-mismatch");
  }

  @Test
  void aKeyIsNamedByItsIndexInTheOrderGiven() {
    var sealed =
        "008a2f4a451f33c6db51d4b582cbf3def6eb53c8999d54ba7e7ea77bcc5901cef3f5a35c91dc1aee36b00a5cf921"
            + "5c51bbe7171628b2b356aa528fdadd72206436f56a5ae0d422aafc149b25c9";

    var result =
        Cli.run(
            "decode", "--json", "--key", "fedcba9876543210", "--key", "0123456789abcdef", sealed);

    assertThat(result.exitCode()).isZero();
    assertThat(result.out()).contains("\"key\":1");
    var without = Cli.run("decode", "--json", "--key", "fedcba9876543210", sealed);
    assertThat(without.object().get("error")).asString().contains("no-key-fits");
  }

  @Test
  void longPayloadsAreShortened() {
    var result = Cli.run("decode", "--json", "08" + "00".repeat(2049));

    assertThat(result.out())
        .contains("\"payload\":\"(2049 bytes, crc32 ")
        .contains("\"payloadLength\":2049");
  }

  @Test
  void numbersKeepTheirSize() {
    var result = Cli.run("decode", "--json", "0081a55365714e6fcfffffffffffffffff");

    assertThat(result.out()).contains("18446744073709551615");
  }

  @Test
  void filesThatAreNoCapturesAreNamed() {
    assertThat(Cli.run("decode", "--pcap", "no/such.pcap").err())
        .isEqualTo("there is no file no/such.pcap" + System.lineSeparator());
    var pom = Cli.run("decode", "--pcap", "pom.xml");
    assertThat(pom.exitCode()).isEqualTo(1);
    assertThat(pom.err()).contains("pom.xml is neither a pcap nor a pcapng file");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "00:82:a4:4e:6f:64:65:a1:62:a5:53:65:71:4e:6f:01",
        "00-82-A4-4E-6F-64-65-A1-62-A5-53-65-71-4E-6F-01",
        "0x0082a44e6f6465a162a55365714e6f01",
        "{0x0, 0x82, 0xa4, 0x4e, 0x6f, 0x64, 0x65, 0xa1, 0x62, 0xa5, 0x53, 0x65, 0x71, 0x4e, 0x6f, 0x1}",
        "\"\\x00\\x82\\xa4\\x4e\\x6f\\x64\\x65\\xa1\\x62\\xa5\\x53\\x65\\x71\\x4e\\x6f\\x01\"",
        " 0082a44e 6f6465a1 62a55365 714e6f01\r"
      })
  void hexAsToolsAndSourceCodeWriteIt(String hex) {
    assertThat(Cli.run("decode", "--json", hex).object())
        .containsEntry("messages", List.of(PING_TREE));
    assertThat(Cli.runWithInput("\ufeff" + hex + "\r\n", "decode", "--json").object())
        .containsEntry("messages", List.of(PING_TREE));
  }

  @ParameterizedTest
  @ValueSource(strings = {"00000000: 0082 a44e", "\\x00ab", "0x", "00 82 a", "00:82:a"})
  void whatOnlyLooksLikeHexIsRefused(String text) {
    assertThat(Cli.run("decode", text).err()).startsWith("input 1 is not hex");
  }

  @Test
  void filesWithOnePacketALine(@TempDir Path directory) throws IOException {
    var file = directory.resolve("packets of today.txt");
    Files.writeString(file, "\ufeff" + PING + "\r\n" + PING + "\r\n", StandardCharsets.UTF_16LE);

    var result = Cli.run("decode", "--json", file.toString(), "0869");

    assertThat(result.exitCode()).isZero();
    assertThat(result.objects()).hasSize(3);
    Files.writeString(file, "\n");
    assertThat(Cli.run("decode", file.toString()).err()).contains("packets of today.txt is empty");
  }

  @Test
  void textThatCanBeTwoKeysFitsAsEither() {
    var text = "0123456789abcdef0123456789abcdef";

    for (var key : List.of(text.getBytes(StandardCharsets.UTF_8), Keyring.parseKey(text))) {
      assertThat(Cli.run("decode", "--json", "--key", text, sealed(key)).object())
          .containsEntry("messages", List.of(PING_TREE));
    }
  }

  private static String sealed(byte[] key) {
    var settings = new CodecSettings("", false, Keyring.of(key), true, true, true, 1);
    var encoder = new PacketEncoder(() -> settings, NonceSource.secure());
    int length = encoder.encode(List.of(HexFormat.of().parseHex(PING)), false);
    return HexFormat.of().formatHex(encoder.buffer(), 0, length);
  }
}
