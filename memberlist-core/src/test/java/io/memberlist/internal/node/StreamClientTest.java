package io.memberlist.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.internal.codec.StreamCodec;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.transport.Address;
import java.io.ByteArrayInputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The asking side of a stream ping. */
class StreamClientTest {

  private static final Address MONGO =
      new Address(new InetSocketAddress("127.0.0.1", 7947), "mongo");
  private static final Ping PING =
      new Ping(23, "mongo", new NodeAddress(new byte[] {127, 0, 0, 1}, 7946), "me");

  private final TestRuntime runtime = new TestRuntime();
  private final StreamClient client = client(runtime);
  private final StreamCodec codec = member(runtime).codec;

  private static LocalNode member(NodeRuntime runtime) {
    return new LocalNode(runtime, Config.lan().name("me").build(), null, new Measurements(null));
  }

  private static StreamClient client(NodeRuntime runtime) {
    return member(runtime).client;
  }

  private StreamFailedException failure() {
    var end = client.ping(MONGO, PING, 1);
    try {
      end.join();
    } catch (CompletionException e) {
      return (StreamFailedException) e.getCause();
    }
    throw new AssertionError("the ping was answered");
  }

  @Test
  void aPeerThatAnswersIsReached() {
    runtime.peer =
        request -> {
          var asked = codec.accept(new ByteArrayInputStream(request)).readPing();
          assertThat(asked.node()).isEqualTo("mongo");
          assertThat(asked.source()).isEqualTo(PING.source());
          assertThat(asked.sourceNode()).isEqualTo("me");
          return codec.encodeAck(new Ack(asked.seqNo(), null));
        };

    assertThat(client.ping(MONGO, PING, 1)).isCompleted();
  }

  @ParameterizedTest
  @CsvSource({", SUCCESS", "'', SUCCESS", "00, FAILURE", "01, CLOSED"})
  void theEndOfAStandingConnectionCountsOnlyAfterAPromise(String payload, StreamResult expected) {
    var ping = new Ping(Ping.KEEP_OPEN_SEQ_NO, "mongo", PING.source(), "me");
    var ack = new Ack(ping.seqNo(), payload == null ? null : HexFormat.of().parseHex(payload));
    runtime.peer = request -> codec.encodeAck(ack);

    assertThat(client.openStandingConnection(MONGO, ping, 1, new CompletableFuture<>()))
        .isCompletedWithValue(expected);
  }

  @Test
  void aTimeOutNamesTheTimeThatThePingHad() {
    runtime.peer =
        request -> {
          throw new SocketTimeoutException();
        };

    var end = client.ping(MONGO, PING, runtime.nanoTime() + 499_700_000);

    assertThat(end.handle((done, e) -> Async.unwrap(e).getMessage()))
        .isCompletedWithValue("timed out after 500 ms");
  }

  @Test
  void anotherSequenceNumberIsNoAnswer() {
    runtime.peer = request -> codec.encodeAck(new Ack(24, null));

    assertThat(failure().result()).isEqualTo(StreamResult.FAILURE);
    assertThat(failure().apiException()).hasMessageContaining("sequence number 24 instead of 23");
  }

  @Test
  void anotherMessageIsNoAnswer() {
    runtime.peer = request -> new byte[] {1, (byte) 0x80};

    assertThat(failure().apiException()).hasMessageContaining("unexpected message type 1");
  }

  @Test
  void whereNobodyListensTheConnectionIsRefused() {
    var refusing =
        new TestRuntime() {
          @Override
          public <T> CompletableFuture<T> dial(
              Address to, long deadline, StreamExchange<T> exchange) {
            return CompletableFuture.failedFuture(new ConnectException());
          }
        };

    var end = client(refusing).ping(MONGO, PING, 1);

    assertThat(end.handle((done, e) -> ((StreamFailedException) Async.unwrap(e)).result()))
        .isCompletedWithValue(StreamResult.REFUSED);
  }
}
