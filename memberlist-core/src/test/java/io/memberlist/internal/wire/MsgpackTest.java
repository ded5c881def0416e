package io.memberlist.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.codec.Hex;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("sockets")
class MsgpackTest {

  /** Only in a process of its own is the library certain not to be loaded yet. */
  @Test
  void theJvmReportsNoUseOfUnsafe(@TempDir Path folder) throws Exception {
    var command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            Encoding.class.getName());
    var errors = folder.resolve("errors");
    var builder = new ProcessBuilder(command).redirectError(errors.toFile());
    // A JVM prints a notice for each of these variables.
    List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS")
        .forEach(builder.environment()::remove);
    var process = builder.start();

    assertThat(text(process.getInputStream().readAllBytes())).isEqualTo("0b81a55365714e6f05");
    assertThat(process.waitFor()).isZero();
    assertThat(errors).isEmptyFile();
  }

  private static String text(byte[] output) {
    return new String(output, StandardCharsets.UTF_8);
  }

  /** Encodes one message and reads it again. */
  static final class Encoding {

    private Encoding() {}

    public static void main(String[] arguments) {
      byte[] message = new MessageWriter().encode(new Nack(5));
      new MessageReader().read(message[0], message, 1, message.length - 1);
      System.out.print(Hex.hex(message));
    }
  }
}
