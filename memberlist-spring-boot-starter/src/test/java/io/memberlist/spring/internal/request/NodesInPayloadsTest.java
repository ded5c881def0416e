package io.memberlist.spring.internal.request;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.Tags;
import io.memberlist.cluster.request.Codec;
import io.memberlist.internal.net.IpAddress;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.json.MemberlistJsonAutoConfiguration;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.Question;
import io.memberlist.spring.test.Mappers;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A node travels in our form, whatever the application's mapper says. */
@Tag("boot")
class NodesInPayloadsTest {

  /** The name of the codec, and whether the body is in the form that all applications read. */
  private static final String COMMON = "\4json\1";

  private static final byte[] IP = {10, 0, 0, 7};
  private static final Node NODE = node(IP, Tags.encode(Map.of("rack", "r7")));
  private static final Seen SEEN = new Seen(NODE);
  private static final String FORM =
      """
      {"name":"a","address":"10.0.0.7:7946","state":"SUSPECT","tags":{"rack":"r7"},\
      "incarnation":4294967295,"since":"2026-03-01T10:15:04.120000007Z","rtt":"PT0.002S",\
      "protocol":{"min":1,"max":5,"current":2},"delegateProtocol":{"min":3,"max":6,"current":4}}\
      """;

  private static final ApplicationContextRunner RUNNER =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  JacksonAutoConfiguration.class,
                  MemberlistAutoConfiguration.class,
                  MemberlistJsonAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class))
          .withPropertyValues("memberlist.auto-startup=false");

  private static final Codec<Object> DEFAULT = answers(RUNNER);
  private static final Codec<Object> PECULIAR =
      answers(
          RUNNER.withPropertyValues(
              "spring.jackson.property-naming-strategy=SNAKE_CASE",
              "spring.jackson.default-property-inclusion=non_empty",
              "spring.jackson.serialization.indent-output=true"));

  record Seen(Node lastNode) {}

  @ClusterRequest("seen")
  record WhoWasSeen() implements Question<Seen> {}

  private static Node node(byte[] ip, byte[] meta) {
    return new Node(
        "a",
        ip,
        7946,
        meta,
        NodeState.SUSPECT,
        4294967295L,
        Instant.parse("2026-03-01T10:15:04.120000007Z"),
        new Node.Versions(1, 5, 2, 3, 6, 4),
        Duration.ofMillis(2));
  }

  private static Codec<Object> answers(ApplicationContextRunner runner) {
    var codec = new AtomicReference<ClusterEventCodec>();
    runner.run(context -> {
      codec.set(context.getBean(ClusterEventCodec.class));
      var unused = codec.get().write(""); // takes the mapper from the open context
    });
    return new Payloads(List.of(codec.get()), 10_000).typeOf(WhoWasSeen.class).answer();
  }

  @SuppressWarnings("unchecked")
  private static Codec<Object> answersWith(Object mapper) {
    return answers(RUNNER.withBean((Class<Object>) mapper.getClass(), () -> mapper));
  }

  private static String write(Codec<Object> codec, Seen seen) {
    return new String(codec.writer().apply(seen), UTF_8);
  }

  private static Seen read(Codec<Object> codec, String payload) {
    return (Seen) codec.reader().apply(payload.getBytes(UTF_8));
  }

  @Test
  void theFormIsTheSameWhateverTheSettingsAndWhoeverHasCreatedTheMapper() {
    for (var codec : List.of(DEFAULT, PECULIAR, answersWith(Mappers.plain()))) {
      assertThat(write(codec, SEEN)).isEqualTo(COMMON + "{\"lastNode\":" + FORM + "}");
    }
  }

  static Stream<Node> nodes() {
    var hex = HexFormat.of();
    return Stream.of(
        NODE,
        node(IP, new byte[0]),
        node(IpAddress.mapped(IP), "not tags".getBytes(UTF_8)),
        node(IpAddress.parse("2001:db8::5"), Tags.encode(Map.of("a/b~ö", "", "since", "\""))),
        node(IP, hex.parseHex("ff82a162a131a161a132")), // tags out of order, as Serf may send them
        node(IP, hex.parseHex("ff01")));
  }

  @ParameterizedTest
  @MethodSource("nodes")
  void aNodeArrivesEqual(Node node) {
    var seen = new Seen(node);

    assertThat(read(PECULIAR, write(DEFAULT, seen))).isEqualTo(seen);
    assertThat(read(DEFAULT, write(PECULIAR, seen))).isEqualTo(seen);
    assertThat(read(DEFAULT, write(DEFAULT, seen)).lastNode().lastRtt()).isEqualTo(node.lastRtt());
  }

  @Test
  void aHostNameIsRefusedAndNotQuoted() {
    var payload = write(DEFAULT, SEEN).replace("10.0.0.7", "localhost");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(DEFAULT, payload))
        .withMessageContaining("lastNode")
        .withMessageNotContaining("localhost");
  }

  @Test
  void aSerializerWhoseFormNobodyReadsIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> write(answersWith(Mappers.withSerializer(Node.class)), SEEN))
        .withMessageContaining("lastNode");
  }

  @JsonIncludeProperties("since")
  abstract static class OnlyAName {
    @JsonProperty("since") // a field of our form, with another meaning
    abstract String name();
  }

  @Test
  void soIsAMixInThatLeavesTooLittleOfANode() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> write(answersWith(Mappers.withMixIn(Node.class, OnlyAName.class)), SEEN))
        .withMessageContaining("lastNode");
  }

  record Typed(@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) Node value) {}

  @Test
  void aNodeCanCarryItsClassAsDefaultTypingWantsIt() {
    RUNNER.run(context -> {
      var codec = context.getBean(ClusterEventCodec.class);
      var json = codec.write(new Typed(NODE));

      assertThat(json).asString(UTF_8).contains("io.memberlist.Node", FORM.substring(1));
      assertThat(codec.read(json, Typed.class).value()).isEqualTo(NODE);
    });
  }

  @Test
  void aMapperThatReadsFieldsSendsTheSameForm() {
    var fields = answers(RUNNER.withPropertyValues("spring.jackson.visibility.field=any"));

    assertThat(write(fields, SEEN)).isEqualTo(write(DEFAULT, SEEN));
    assertThat(read(fields, write(DEFAULT, SEEN))).isEqualTo(SEEN);
  }
}
