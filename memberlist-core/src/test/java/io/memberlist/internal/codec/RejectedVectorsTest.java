package io.memberlist.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.internal.wire.MalformedMessageException;
import io.memberlist.internal.wire.MessageType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import tools.jackson.databind.JsonNode;

/**
 * What the library refused because of its bytes is refused, for the same reason, and streams are
 * answered as it did.
 */
class RejectedVectorsTest {

  private static final Set<String> NOT_BY_THE_CODEC =
      Set.of("", "alive-refused", "address-not-allowed", "ping-for-another-node", "merge-refused");

  @TestFactory
  Stream<DynamicTest> packets() {
    return Vectors.of("rejected")
        .filter(vector -> !NOT_BY_THE_CODEC.contains(RefusalClass.of(vector)))
        .map(vector -> DynamicTest.dynamicTest(Vectors.name(vector), () -> packet(vector)));
  }

  private static void packet(JsonNode vector) {
    var sink = RecordingSink.decode(VectorConfig.of(vector).settings(), Vectors.hex(vector));

    assertThat(sink.messages).isEmpty();
    if (RefusalClass.of(vector).equals(CodecRefusal.COMPOUND_TRUNCATED.id())) {
      assertThat(sink.missing).isPositive();
    } else {
      assertThat(sink.refusals)
          .extracting(CodecRefusal::id)
          .containsExactly(RefusalClass.of(vector));
    }
  }

  @TestFactory
  Stream<DynamicTest> packetsThatOnlyTheMembershipRefuses() {
    return Vectors.of("rejected")
        .filter(vector -> NOT_BY_THE_CODEC.contains(RefusalClass.of(vector)))
        .map(vector ->
            DynamicTest.dynamicTest(
                Vectors.name(vector),
                () -> {
                  var sink =
                      RecordingSink.decode(VectorConfig.of(vector).settings(), Vectors.hex(vector));
                  assertThat(sink.refusals).isEmpty();
                  assertThat(sink.messages).hasSize(1);
                }));
  }

  @TestFactory
  Stream<DynamicTest> streams() {
    return Vectors.of("rejected-streams")
        .filter(vector -> !NOT_BY_THE_CODEC.contains(RefusalClass.of(vector)))
        .map(vector -> DynamicTest.dynamicTest(Vectors.name(vector), () -> stream(vector)));
  }

  private static void stream(JsonNode vector) throws IOException {
    var settings = VectorConfig.of(vector).settings();
    var codec = new StreamCodec(() -> settings, NonceSource.secure(), size -> {});

    boolean answered = false;
    MalformedMessageException refused;
    try {
      var frame = codec.accept(new ByteArrayInputStream(Vectors.hex(vector)));
      refused = catchThrowableOfType(MalformedMessageException.class, () -> read(frame));
    } catch (MalformedMessageException e) {
      refused = e;
      answered = StreamCodec.deservesErrorReply(e);
    }

    assertThat(refused.refusal().id()).isEqualTo(RefusalClass.of(vector));
    assertThat(answered).isEqualTo(deservesErrorReply(vector));
  }

  /**
   * What the server does with a frame: a type that has no method is refused by it, without answer.
   */
  private static Object read(InboundFrame frame) throws IOException {
    return switch (frame.type()) {
      case MessageType.PING -> frame.readPing();
      case MessageType.USER -> frame.readUser();
      case MessageType.PUSH_PULL -> frame.readPushPull();
      default -> throw CodecRefusal.UNSUPPORTED_TYPE.with("type " + frame.type());
    };
  }

  /** An err message was the answer to whatever the frame was refused for. */
  private static boolean deservesErrorReply(JsonNode vector) {
    String refusal = RefusalClass.of(vector);
    JsonNode later = vector.path("reactionOfOtherVersions").path("v0.7.0");
    JsonNode reaction = later.isMissingNode() ? vector.get("reaction") : later;
    return reaction.has("streamAnswer") || refusal.equals(CodecRefusal.PLAINTEXT_EMPTY.id());
  }

  @TestFactory
  Stream<DynamicTest> acceptedVectorsAreDecoded() {
    return Vectors.of("accepted")
        .map(vector -> DynamicTest.dynamicTest(Vectors.name(vector), () -> accepted(vector)));
  }

  private static void accepted(JsonNode vector) throws IOException {
    var settings = VectorConfig.of(vector).settings();
    byte[] bytes = Vectors.hex(vector);
    if (vector.get("carrier").asString().equals("stream")) {
      var codec = new StreamCodec(() -> settings, NonceSource.secure(), size -> {});
      assertThat(read(codec.accept(new ByteArrayInputStream(bytes)))).isNotNull();
      return;
    }
    var sink = RecordingSink.decode(settings, bytes);
    if (vector.path("decoded").has("messages")) {
      assertThat(sink.messages).hasSize(vector.get("decoded").get("messages").size());
      assertThat(sink.refusals).isEmpty();
    }
  }
}
