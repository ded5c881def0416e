package io.memberlist.cli.decode;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.memberlist.cli.Cli;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/**
 * Damaged captures are explained as far as possible. The build tries a few hundred, always the same
 * ones; {@code .ci/fuzz} lets Jazzer look for new ones, which needs the public methods.
 */
public class DecodeFuzzTest {

  private static final int ROUNDS = 400;

  /** A message may decompress to 40 MiB, which grow by doubling and are copied once. */
  private static final long MOST_ALLOCATED = 240 << 20;

  @Test
  void aDamagedCaptureIsExplainedAsFarAsPossible() throws IOException {
    var random = new Random(11);
    var examples = examples();
    for (int round = 0; round < ROUNDS; round++) {
      byte[] capture = examples.get(random.nextInt(examples.size())).clone();
      for (int i = random.nextInt(6); i > 0; i--) {
        capture[random.nextInt(capture.length)] = (byte) random.nextInt(256);
      }
      if (random.nextInt(4) == 0) {
        capture = Arrays.copyOf(capture, random.nextInt(capture.length));
      }
      try {
        fuzzerTestOneInput(capture);
      } catch (RuntimeException | Error e) {
        throw new AssertionError(HexFormat.of().formatHex(capture), e);
      }
    }
  }

  @Test
  void theCorpusIsExplainedAsFarAsPossible() throws IOException {
    assertThat(corpus()).isNotEmpty().allSatisfy(DecodeFuzzTest::fuzzerTestOneInput);
  }

  private static List<byte[]> corpus() throws IOException {
    try (var hex = DecodeFuzzTest.class.getResourceAsStream("/corpus/CAPTURES")) {
      return new String(hex.readAllBytes(), StandardCharsets.US_ASCII)
          .lines()
          .map(HexFormat.of()::parseHex)
          .toList();
    }
  }

  @Test
  void aCompressedCaptureThatIsCutOffIsCalledSo() throws IOException {
    byte[] whole = gzip(examples().get(0));
    for (int length : new int[] {1, 10, whole.length / 2, whole.length - 4}) {
      var in = new ByteArrayInputStream(whole, 0, length);

      var result = Cli.run(in, new ByteArrayOutputStream(), "decode", "--pcap", "-");

      assertThat(result.exitCode()).isEqualTo(1);
      assertThat(result.err()).as("%s bytes", length).contains("gzip data is cut off");
    }
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    var packed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(packed)) {
      out.write(bytes);
    }
    return packed.toByteArray();
  }

  /** Jazzer instruments classes as they load, which must not count as an input's allocation. */
  public static void fuzzerInitialize() throws IOException {
    for (var example : examples()) {
      decode(example);
    }
  }

  private static Cli.Result decode(byte[] capture) {
    var in = new ByteArrayInputStream(capture);
    return Cli.run(in, new ByteArrayOutputStream(), "decode", "--pcap", "-");
  }

  /** Called by Jazzer with each input. */
  public static void fuzzerTestOneInput(byte[] input) {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();

    var result = decode(input);

    assertThat(threads.getCurrentThreadAllocatedBytes() - before)
        .as("bytes allocated")
        .isLessThan(MOST_ALLOCATED);
    assertThat(result.exitCode()).isBetween(0, 1);
    assertThat(result.err()).doesNotContain("Exception", "out of bounds", "because \"");
  }

  /** Writes the examples into a folder, for Jazzer to begin with. */
  public static void main(String[] arguments) throws IOException {
    var folder = Files.createDirectories(Path.of(arguments[0], "CAPTURES"));
    var examples = new ArrayList<>(examples());
    examples.addAll(corpus());
    for (int i = 0; i < examples.size(); i++) {
      Files.write(folder.resolve("example-" + i), examples.get(i));
    }
  }

  private static List<byte[]> examples() throws IOException {
    var ping = "0082a44e6f6465a162a55365714e6f01";
    var small =
        new CaptureBuilder()
            .udp(7946, 7947, ping)
            .tcp(40_000, 7946, 0, CaptureBuilder.SYN, "")
            .tcp(40_000, 7946, 1, CaptureBuilder.ACK, ping)
            .tcp(40_000, 7946, 17, CaptureBuilder.FIN, "");
    try (var recorded = DecodeFuzzTest.class.getResourceAsStream("/captures/two-nodes.pcapng")) {
      return List.of(
          small.pcap(),
          gzip(small.pcap()),
          small.pcap(ByteOrder.BIG_ENDIAN, true, 101),
          small.pcapng(ByteOrder.BIG_ENDIAN, new byte[0]),
          Objects.requireNonNull(recorded).readAllBytes());
    }
  }
}
