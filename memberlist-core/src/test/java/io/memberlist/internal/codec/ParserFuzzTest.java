package io.memberlist.internal.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.ThreadMXBean;
import io.memberlist.Config;
import io.memberlist.ConfigException;
import io.memberlist.InvalidKeyException;
import io.memberlist.Keyring;
import io.memberlist.internal.channel.FrameFuzzing;
import io.memberlist.internal.net.AllowList;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.internal.text.SettingText;
import io.memberlist.internal.wire.CompressBody;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.TagCodec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whatever reads what others wrote gives a result or the refusal that it documents, and takes no
 * more memory than the input and the limits allow.
 *
 * <p>The build tries a few thousand damaged inputs, always the same ones. {@code .ci/fuzz} lets
 * Jazzer look for new ones, which needs the public methods.
 */
public class ParserFuzzTest {

  private static final int ROUNDS = 500;

  /** What peers send may decompress to 40 MiB, which grow by doubling and are copied once. */
  private static final long DECOMPRESSED = 6L * CompressionLayer.MAX_OUTPUT;

  private static final long FEW = 8 << 20;
  private static final int PER_BYTE = 1000;

  /** Under Jazzer's hooks the same parser was seen to allocate eleven times as much. */
  private static final int PER_BYTE_IN_JAZZER = 20 * PER_BYTE;

  private static final Keyring RING = Keyring.of("0123456789abcdef".getBytes(UTF_8));
  private static final List<CodecSettings> SETTINGS =
      List.of(
          new CodecSettings("", false, null, true, true, true, 1),
          new CodecSettings("prod", false, null, true, true, true, 1),
          new CodecSettings("", true, RING, false, true, true, 1));

  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** What is read, with inputs to begin with. */
  enum Target {
    PACKETS(DECOMPRESSED, recorded("packets-sent", "packets-secured", "accepted", "rejected")) {
      @Override
      void read(byte[] input) {
        for (var settings : SETTINGS) {
          new PacketDecoder(() -> settings).decode(input, 0, input.length, new RecordingSink());
        }
      }
    },
    STREAMS(DECOMPRESSED, recorded("streams-sent", "rejected-streams")) {
      @Override
      void read(byte[] input) throws IOException {
        for (var settings : SETTINGS) {
          var codec = new StreamCodec(() -> settings, NonceSource.secure(), size -> {});
          readStream(() -> codec.accept(new ByteArrayInputStream(input)));
          readStream(() -> codec.readAnswer(new ByteArrayInputStream(input)));
        }
      }
    },
    CHANNEL_FRAMES(FEW, FrameFuzzing.examples()) {
      @Override
      void read(byte[] input) {
        FrameFuzzing.read(input);
      }
    },
    LZW(DECOMPRESSED, lzw()) {
      @Override
      void read(byte[] input) {
        try {
          new CompressionLayer().decode(new CompressBody(CompressBody.LZW, input));
        } catch (MalformedMessageException refused) {
          // as documented
        }
      }
    },
    TAGS(FEW, Stream.of(TagCodec.encode(Map.of("role", "db", "zone", "")), utf8("web"))) {
      @Override
      void read(byte[] input) {
        try {
          var tags = TagCodec.decode(input);
          require(TagCodec.decode(TagCodec.encode(tags)).equals(tags), "the same tags again");
        } catch (IllegalArgumentException refused) {
          require(!TagCodec.isTagMap(input), "tags that are none");
        }
      }
    },
    SEEDS(
        FEW,
        texts(
            "10.0.0.1:7946, [::1]:7946; my node/db-1",
            "srv+gossip.example.org",
            "tcp://user:pass@10.0.0.1:80/path?a#b",
            "- \"db-1 : 7946\"\n# all\n['a','b:1']")) {
      @Override
      void read(byte[] input) {
        for (var seed : SettingText.seeds(List.of(SettingText.decode(input)))) {
          try {
            SettingText.checkSeed(seed);
          } catch (IllegalArgumentException refused) {
            // as documented
          }
        }
      }
    },
    ADDRESSES(FEW, texts("10.0.0.0/8", "2001:db8::5", "[::ffff:10.0.0.1]", "fd00::/8")) {
      @Override
      void read(byte[] input) {
        var text = SettingText.decode(input);
        SettingText.address(text);
        var ip = IpAddress.parse(text);
        if (ip != null) {
          require(Arrays.equals(IpAddress.parse(IpAddress.text(ip)), ip), "the same bytes again");
        }
        try {
          AllowList.of(SettingText.list(List.of(text))).allows(new byte[16]);
        } catch (IllegalArgumentException refused) {
          // as documented
        }
      }
    },
    KEYS(FEW, texts("MDEyMzQ1Njc4OWFiY2RlZg==", "b64:MDEy", "\"hex:00ff\"", "${KEY}")) {
      @Override
      void read(byte[] input) {
        try {
          Keyring.parseKey(SettingText.decode(input));
        } catch (InvalidKeyException refused) {
          // as documented
        }
      }
    },
    SETTINGS_AS_TEXT(
        FEW,
        texts(
            "probe-interval=2s",
            "bind-port=7946",
            "cidrs-allowed=10.0.0.0/8;::1/128",
            "rejoin.interval=2m",
            "label=prod",
            "secret-key=MDEyMzQ1Njc4OWFiY2RlZg==")) {
      @Override
      void read(byte[] input) {
        var text = SettingText.decode(input);
        int equals = text.indexOf('=');
        try {
          Config.lan()
              .set(text.substring(0, Math.max(equals, 0)), text.substring(equals + 1))
              .build();
        } catch (ConfigException refused) {
          // as documented
        }
      }
    };

    private final long most;
    private final List<byte[]> examples;

    Target(long most, Stream<byte[]> examples) {
      this.most = most;
      this.examples =
          Stream.concat(examples, found(name())).filter(example -> example.length > 0).toList();
    }

    /** Throws only what must not happen. */
    abstract void read(byte[] input) throws IOException;

    /** Measures twice if need be, since the first time may load classes. */
    void check(byte[] input, int perByte) throws IOException {
      long limit = most + (long) perByte * input.length;
      if (allocated(input) > limit) {
        long allocated = allocated(input);
        require(allocated <= limit, allocated + " bytes of memory");
      }
    }

    private long allocated(byte[] input) throws IOException {
      long before = THREADS.getCurrentThreadAllocatedBytes();
      read(input);
      return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
  }

  @ParameterizedTest
  @EnumSource
  void damagedInputIsReadOrRefused(Target target) throws IOException {
    for (byte[] example : target.examples) {
      target.check(example, PER_BYTE);
    }
    var random = new Random(7);
    for (int round = 0; round < ROUNDS; round++) {
      byte[] input = damaged(target.examples, random);
      try {
        target.check(input, PER_BYTE);
      } catch (RuntimeException | Error e) {
        throw new AssertionError(target + " " + HexFormat.of().formatHex(input), e);
      }
    }
  }

  /** Two inputs spliced, with some bytes changed. */
  private static byte[] damaged(List<byte[]> examples, Random random) {
    byte[] first = examples.get(random.nextInt(examples.size()));
    byte[] second = examples.get(random.nextInt(examples.size()));
    int cut = random.nextInt(3) == 0 ? random.nextInt(first.length) : first.length;
    int from = random.nextInt(3) == 0 ? random.nextInt(second.length) : second.length;
    byte[] input = Arrays.copyOf(first, cut + second.length - from);
    System.arraycopy(second, from, input, cut, second.length - from);
    for (int i = random.nextInt(5); i > 0 && input.length > 0; i--) {
      input[random.nextInt(input.length)] = (byte) random.nextInt(256);
    }
    return input;
  }

  private static Target chosen = Target.PACKETS;

  /** Called by Jazzer with the name of a target. */
  public static void fuzzerInitialize(String[] arguments) {
    chosen = Target.valueOf(arguments[0]);
  }

  /** Called by Jazzer with each input. */
  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    chosen.check(input, PER_BYTE_IN_JAZZER);
  }

  /** Writes the examples of each target into a folder of its name, for Jazzer to begin with. */
  public static void main(String[] arguments) throws IOException {
    for (var target : Target.values()) {
      var folder = Files.createDirectories(Path.of(arguments[0], target.name()));
      for (int i = 0; i < target.examples.size(); i++) {
        Files.write(folder.resolve("example-" + i), target.examples.get(i));
      }
    }
  }

  private interface Opened {
    InboundFrame frame() throws IOException;
  }

  private static void readStream(Opened stream) throws IOException {
    try {
      var frame = stream.frame();
      switch (frame.type()) {
        case MessageType.PING -> frame.readPing();
        case MessageType.ACK -> frame.readAck();
        case MessageType.USER -> frame.readUser();
        case MessageType.PUSH_PULL -> frame.readPushPull();
        case MessageType.ERROR -> frame.readError();
        default -> {}
      }
    } catch (MalformedMessageException refused) {
      // as documented
    }
  }

  private static void require(boolean condition, String what) {
    if (!condition) {
      throw new AssertionError(what);
    }
  }

  private static Stream<byte[]> recorded(String... files) {
    return Stream.of(files).flatMap(Vectors::of).map(Vectors::hex);
  }

  /** What Jazzer has found to take ways through the code of its own. */
  private static Stream<byte[]> found(String target) {
    try (var corpus = ParserFuzzTest.class.getResourceAsStream("/corpus/" + target)) {
      return corpus == null
          ? Stream.of()
          : new String(corpus.readAllBytes(), UTF_8).lines().map(Hex::hex);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<byte[]> lzw() {
    return Vectors.of("lzw")
        .filter(vector -> vector.has("outputHex"))
        .map(vector -> Hex.hex(vector.get("outputHex").asString()));
  }

  private static Stream<byte[]> texts(String... texts) {
    return Stream.of(texts).map(ParserFuzzTest::utf8);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(UTF_8);
  }
}
