package io.memberlist.spring.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.keys.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.core.io.ClassPathResource;

/**
 * No message of another member makes a feature's handler throw, hang or allocate without bound. The
 * build tries some, always the same ones; {@code .ci/fuzz} lets Jazzer look for new ones, which
 * needs the public methods. The first byte of an input chooses among the feature's channels.
 */
@Tag("long")
public class ChannelMessagesFuzzTest {

  private static final int ROUNDS = 200;

  /** For an input of at most 4 KiB, with room for what Spring and Jazzer allocate. */
  private static final long MOST_ALLOCATED = 32 << 20;

  private static FuzzedInstance instance;
  private static Target chosen;

  enum Target {
    EVENTS("memberlist.events"),
    EVICTIONS("memberlist.caches"),
    COORDINATOR("memberlist.coordinator"),
    RUN_NOW("memberlist.run-now"),
    OWNERSHIP("memberlist.ownership"),
    REQUESTS("memberlist.requests"),
    KEY_ROTATION("memberlist.keys") {
      /** The channel reads a report only during a call, and answers any exception as a failure. */
      @Override
      void readDirectly(byte[] message) {
        for (var codec : List.of(Step.TYPE.request(), Step.TYPE.answer())) {
          try {
            assertThat(codec.reader().apply(message)).isNotNull();
          } catch (UncheckedIOException | IllegalArgumentException refused) {
            // too short, or of an unknown kind
          }
        }
      }
    },
    RELAY("memberlist.websocket", "memberlist.bus");

    private final List<String> prefixes;
    private List<String> channels;

    Target(String... prefixes) {
      this.prefixes = List.of(prefixes);
    }

    void readDirectly(byte[] message) {}

    List<byte[]> examples() throws IOException {
      var lines = new ClassPathResource("corpus/" + name()).getContentAsString(UTF_8).lines();
      return lines.map(HexFormat.of()::parseHex).toList();
    }

    /** Measures twice if need be, since the first time may load classes. */
    void check(byte[] input) throws Exception {
      if (input.length == 0) {
        return;
      }
      if (channels == null) {
        channels = instance.channels(prefixes);
      }
      var channel = channels.get(Byte.toUnsignedInt(input[0]) % channels.size());
      byte[] message = Arrays.copyOfRange(input, 1, input.length);
      readDirectly(message);
      if (instance.receive(channel, message) > MOST_ALLOCATED) {
        assertThat(instance.receive(channel, message)).as("allocated").isLessThan(MOST_ALLOCATED);
      }
    }
  }

  @BeforeAll
  static void start() {
    instance = new FuzzedInstance();
  }

  @AfterAll
  static void stop() {
    instance.close();
  }

  @ParameterizedTest
  @EnumSource
  void aDamagedMessageIsHandledOrRefused(Target target) throws Exception {
    var examples = target.examples();
    var random = new Random(7);
    for (int round = 0; round < examples.size() + ROUNDS; round++) {
      byte[] example = examples.get(round % examples.size());
      byte[] input = round < examples.size() ? example : damaged(example, random);
      try {
        target.check(input);
      } catch (Exception | AssertionError e) {
        throw new AssertionError(target + " " + HexFormat.of().formatHex(input), e);
      }
    }
  }

  /** Some bytes changed, perhaps cut. */
  private static byte[] damaged(byte[] example, Random random) {
    byte[] input = example.clone();
    for (int i = random.nextInt(4); i > 0; i--) {
      input[random.nextInt(input.length)] = (byte) random.nextInt(256);
    }
    return random.nextInt(4) == 0 ? Arrays.copyOf(input, random.nextInt(input.length)) : input;
  }

  /** Called by Jazzer with the name of a target. The instance ends with the process. */
  public static void fuzzerInitialize(String[] arguments) {
    chosen = Target.valueOf(arguments[0]);
    System.setProperty("logging.level.root", "error");
    start();
  }

  /** Called by Jazzer with each input. */
  public static void fuzzerTestOneInput(byte[] input) throws Exception {
    chosen.check(input);
  }

  /** Writes the examples of each target into a folder of its name, for Jazzer to begin with. */
  public static void main(String[] arguments) throws IOException {
    for (var target : Target.values()) {
      var folder = Files.createDirectories(Path.of(arguments[0], target.name()));
      var examples = target.examples();
      for (int i = 0; i < examples.size(); i++) {
        Files.write(folder.resolve("example-" + i), examples.get(i));
      }
    }
  }
}
