package io.memberlist.cli.decode;

import static io.memberlist.cli.decode.CaptureBuilder.ACK;
import static io.memberlist.cli.decode.CaptureBuilder.SYN;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Keyring;
import io.memberlist.cli.Cli;
import io.memberlist.internal.codec.CodecSettings;
import io.memberlist.internal.codec.StreamCodec;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.KeepAlive;
import io.memberlist.internal.wire.Ping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Captures of a connection that carries three exchanges. */
class KeepAliveCaptureTest {

  private static final int CLIENT = 40_000;
  private static final int SERVER = 7946;
  private static final byte[] KEY = new byte[16];
  private static final List<String> ALL =
      List.of("ping 1", "ack 1", "ping 2", "ack 2", "ping 3", "ack 3");

  private record Sent(int from, int sequence, int flags, byte[] payload) {
    int to() {
      return from == CLIENT ? SERVER : CLIENT;
    }

    byte[] frame() {
      var packet = CaptureBuilder.ipv4(6, CaptureBuilder.tcp(from, to(), sequence, flags, payload));
      packet[19] = packet[15]; // Both sides are on one host.
      return CaptureBuilder.ethernet(0x0800, packet);
    }
  }

  @TempDir Path directory;
  private final List<Sent> segments = new ArrayList<>();
  private final List<String> arguments = new ArrayList<>(List.of("decode", "--json"));

  private void converse(boolean encrypted) {
    arguments.addAll(List.of("--label", "shop"));
    if (encrypted) {
      arguments.addAll(List.of("--key", Base64.getEncoder().encodeToString(KEY)));
    }
    var settings =
        new CodecSettings("shop", false, encrypted ? Keyring.of(KEY) : null, true, true, false, 1);
    var codec = new StreamCodec(() -> settings, nonce -> {}, size -> {});
    segments.add(new Sent(CLIENT, -1, SYN, new byte[0]));
    segments.add(new Sent(SERVER, -1, SYN | ACK, new byte[0]));
    for (int i = 1; i <= 3; i++) {
      if (i > 1) {
        send(CLIENT, KeepAlive.HANDSHAKE);
        send(SERVER, KeepAlive.HANDSHAKE);
      }
      var request =
          CaptureBuilder.join(codec.labelHeader(), codec.encodePing(new Ping(i, "b", null, "")));
      send(CLIENT, Arrays.copyOf(request, 12));
      send(CLIENT, Arrays.copyOfRange(request, 12, request.length));
      send(SERVER, codec.encodeAck(new Ack(i, null)));
    }
  }

  private void send(int from, byte... payload) {
    int sequence =
        segments.stream().filter(each -> each.from == from).mapToInt(s -> s.payload.length).sum();
    segments.add(new Sent(from, sequence, ACK, payload));
  }

  private Cli.Result decode(Stream<Sent> captured) throws IOException {
    var capture = new CaptureBuilder();
    captured.map(Sent::frame).forEach(capture::frame);
    var file = Files.write(directory.resolve("a.pcap"), capture.pcap());
    arguments.addAll(List.of("--pcap", file.toString()));
    return Cli.run(arguments.toArray(String[]::new));
  }

  private static List<String> shown(Cli.Result result) {
    return result.objects().stream().map(KeepAliveCaptureTest::summary).toList();
  }

  private static String summary(Map<String, Object> stream) {
    if (stream.containsKey("error")) {
      return "error";
    }
    var message = (Map<?, ?>) ((List<?>) stream.get("messages")).get(0);
    return message.get("type") + " " + ((Map<?, ?>) message.get("fields")).get("SeqNo");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyExchangeIsShownOnceAlthoughEachSegmentIsCapturedTwice(boolean encrypted)
      throws IOException {
    converse(encrypted);

    var result = decode(segments.stream().flatMap(each -> Stream.of(each, each)));

    assertThat(shown(result)).isEqualTo(ALL);
    assertThat(result.err()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2, 0", "3, 1", "4, 1", "5, 2", "6, 2", "7, 2", "8, 3"})
  void aCaptureThatBeginsInTheMiddleSaysSoOnce(int segmentsMissed, int messagesMissed)
      throws IOException {
    converse(true);

    var result = decode(segments.stream().skip(segmentsMissed));

    assertThat(shown(result)).isEqualTo(ALL.subList(messagesMissed, ALL.size()));
    assertThat(result.err()).containsOnlyOnce("begins in the middle of a reused connection");
  }

  @Test
  void aSegmentThatTheCaptureLacksCostsOnlyItsOwnMessage() throws IOException {
    converse(false);
    segments.remove(8);

    assertThat(shown(decode(segments.stream())))
        .containsExactly("ping 1", "ack 1", "error", "ack 2", "ping 3", "ack 3");
  }

  @Test
  void aCaptureOfOneDirectionShowsEachRequest() throws IOException {
    converse(true);

    assertThat(shown(decode(segments.stream().filter(each -> each.from == CLIENT))))
        .containsExactly("ping 1", "ping 2", "ping 3");
  }

  @Test
  void theLastByteOfAMessageIsNotTakenForAHandshake() throws IOException {
    segments.add(new Sent(SERVER, -1, SYN | ACK, new byte[0]));
    send(SERVER, CaptureBuilder.bytes("0282a75061796c6f6164c0a55365714e6f"));
    send(SERVER, KeepAlive.HANDSHAKE);

    assertThat(shown(decode(segments.stream()))).containsExactly("ack 1");
  }

  @Test
  void aLiveCaptureDoesNotWaitForTheEndOfTheConnection() {
    converse(false);
    var streams = new TcpStreams();
    var frame = new CapturedFrame(1, Instant.EPOCH, 1, new byte[0], 0);
    var ready = new ArrayList<TcpDirection>();

    for (var s : segments) {
      var tcp = new Segment.Tcp(s.sequence, s.flags != ACK, s.flags != SYN, false, false);
      var segment = new Segment(tcp, "a:" + s.from, "a:" + s.to(), s.from, s.to(), s.payload, 0);
      ready.addAll(streams.add(frame, segment, tcp));
    }

    assertThat(ready).hasSize(4);
  }
}
