package io.memberlist.internal.channel;

import static io.memberlist.internal.channel.Member.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.memberlist.internal.channel.Frame.Activity;
import io.memberlist.internal.channel.Frame.Data;
import io.memberlist.internal.channel.Frame.Forward;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.channel.Frame.Status;
import io.memberlist.metrics.Metric;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bytes of frames, and what a peer can do with frames that no sender would write. */
class FrameTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");

  private Data data(long link, long offset, byte[] payload) {
    var parts = List.of(ByteBuffer.wrap(payload));
    return new Data(
        Activity.ACTIVE, 7, a.session.id(), link, 0, 0, 1L << 40, offset, "x", "c", parts);
  }

  private Receipt offer(Frame frame) {
    return (Receipt) Frame.decode(a.session.onStream(frame.encode()).join());
  }

  @Test
  void framesHaveTheBytesThatTheProtocolPageStates() {
    var payload = List.of(ByteBuffer.wrap(new byte[] {0, 0, 0, 1, 42}));
    var data = new Data(Activity.RESTING, 1, 2, 3, 4, 5, 11, 6, "a", "c", payload);
    var numbers = "%016x".repeat(7).formatted(1, 2, 3, 4, 5, 11, 6);
    var hex = HexFormat.of();

    assertThat(hex.formatHex(data.encode())).isEqualTo("0101" + numbers + "000161000163000000012a");
    assertThat(hex.formatHex(new Forward("b", data).encode()))
        .isEqualTo("03000162" + hex.formatHex(data.encode()));
    assertThat(hex.formatHex(new Receipt(Status.BUSY, 1, 2, 3, 4).encode()))
        .isEqualTo("0201" + numbers.substring(0, 64));
    assertThat(Frame.decode(new Forward("b", data).encode())).isEqualTo(new Forward("b", data));
  }

  @ParameterizedTest
  @CsvSource({
    "09, unknown frame type 9",
    "0104, unknown code 4",
    "0100, truncated",
    "030001ff01, not UTF-8",
    "030100, a name has 256 bytes",
    "0300016202, only data frames",
    "02000000000000000001ffffffffffffffff, out of range",
    "020000000000000000017fffffffffffffff, out of range"
  })
  void aMalformedFrameIsCountedAndNotAnswered(String hex, String reason) {
    assertThat(a.session.onStream(HexFormat.of().parseHex(hex)).join()).isEmpty();

    assertThat(a.statistics.get(Metric.PACKETS_DROPPED_DECODE)).isEqualTo(1);
    assertThat(a.logged).singleElement().asString().contains(reason);
  }

  @ParameterizedTest
  @CsvSource({"5,0,9", "0,5,9", "0,0,3"})
  void offsetsMustBeInOrder(long confirmed, long first, long end) {
    var data = new Data(Activity.ACTIVE, 1, 2, 3, confirmed, first, end, 4, "a", "c", List.of());

    assertThatIllegalArgumentException().isThrownBy(() -> Frame.decode(data.encode()));
  }

  @Test
  void aFrameIsIgnoredWhenRepeatedOrMeantForAnEarlierStart() {
    var frame = data(1, 0, new byte[] {0, 0, 0, 1, 'x'});
    offer(frame);
    offer(frame);
    network.runSeconds(0);
    var successor = network.start("a");
    successor.session.onStream(frame.encode());
    network.runSeconds(0);

    assertThat(a.heard).containsExactly("x:x");
    assertThat(successor.heard).isEmpty();
  }

  @Test
  void aLengthMayBeSplitBetweenFrames() {
    offer(data(1, 0, new byte[] {0, 0}));
    offer(data(1, 2, new byte[] {0, 0, 0}));
    offer(data(1, 5, new byte[] {0, 0, 1, 'x'}));
    network.runSeconds(0);

    assertThat(a.heard).containsExactly("x:", "x:x");
  }

  @Test
  void announcedMessagesTakeOnlyTheBudgetAndOnlyWhileTheirSenderIsHeard() {
    var begun = ByteBuffer.allocate(5).putInt(15 << 20).array();

    var statuses = LongStream.range(0, 3).mapToObj(link -> offer(data(link, 0, begun)).status());

    assertThat(statuses).containsExactly(Status.ACCEPTED, Status.ACCEPTED, Status.BUSY);
    network.runSeconds(11);
    assertThat(offer(data(3, 0, begun)).status()).isEqualTo(Status.ACCEPTED);
  }

  @Test
  void earlyPartsTakeOnlyTheWindowAndTheBudget() {
    var part = new byte[1 << 20];

    long kept =
        LongStream.range(1, 100)
            .filter(offset -> offer(data(1, offset, part)).status() == Status.ACCEPTED)
            .count();

    assertThat(kept).isEqualTo(31);
    assertThat(offer(data(2, Reassembly.WINDOW_BYTES + 1, new byte[1])).status())
        .isEqualTo(Status.BUSY);
  }

  @Tag("long")
  @Test
  void theNumberOfLinksIsBoundedAndOldOnesMakeRoom() {
    for (int link = 0; link < Receiver.MAX_LINKS; link++) {
      assertThat(offer(data(link, 0, new byte[0])).status()).isEqualTo(Status.ACCEPTED);
    }

    assertThat(offer(data(-1, 0, new byte[0])).status()).isEqualTo(Status.BUSY);
    assertThat(a.statistics.get(Metric.PACKETS_DROPPED_BUSY)).isEqualTo(1);
    network.runSeconds(601);
    assertThat(offer(data(-1, 0, new byte[0])).status()).isEqualTo(Status.ACCEPTED);
  }

  @Test
  void aRelaySendsOnlyToMembersAndOpensFewStreams() {
    network.join("b");
    network.isolate("b");
    var unknown = new Forward("stranger", data(1, 0, new byte[0])).encode();

    a.session.onPacket(unknown, reply -> {});
    a.session.onStream(unknown);
    for (int i = 0; i < 20; i++) {
      a.session.onStream(new Forward("b", data(1, 0, new byte[0])).encode());
    }

    assertThat(a.packets).isZero();
    assertThat(a.streams).isEqualTo(Forwarder.MAX_STREAMS);
    assertThat(a.statistics.get(Metric.STREAMS_REFUSED_BUSY)).isEqualTo(12);
  }

  @ParameterizedTest
  @CsvSource({
    "memberlist.witness, '', 1",
    "memberlist.introductions, 00000002ff, 1",
    "memberlist.witness, ffffffff, 1",
    "memberlist.witness, 00000001ff, 1",
    "c, '', 0"
  })
  void onlyWholeReportsAreFoundInAFrame(String channel, String rest, int count) {
    var report = new LinkReport(7, "s", "c", -500, "r");
    var bytes = report.encode(0);
    var payload = ByteBuffer.allocate(100).putInt(bytes.length).put(bytes);
    payload.put(HexFormat.of().parseHex(rest)).flip();
    var frame = new Data(Activity.ACTIVE, 1, 2, 3, 0, 0, 99, 0, "a", channel, List.of(payload));

    assertThat(LinkReport.in(frame)).isEqualTo(Collections.nCopies(count, report));
  }
}
