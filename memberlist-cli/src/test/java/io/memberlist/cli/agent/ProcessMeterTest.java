package io.memberlist.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sockets")
class ProcessMeterTest {

  private static final int KEPT_KB = 256;

  /** Prints by how many KiB the heap grows when it keeps an array. */
  public static void main(String[] arguments) {
    long before = ProcessMeter.heapBytes();
    var kept = new byte[KEPT_KB * 1024];
    long after = ProcessMeter.heapBytes();
    Reference.reachabilityFence(kept);
    System.out.print((after - before) / 1024);
  }

  /** With a large young generation, a thread takes megabytes at once as its allocation buffer. */
  @Test
  void theHeapGrowsByWhatIsKeptWithTheSerialCollectorToo() throws Exception {
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xms1g",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                ProcessMeterTest.class.getName())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();

    var printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(Integer.parseInt(printed)).isBetween(KEPT_KB - 64, KEPT_KB + 64);
  }
}
