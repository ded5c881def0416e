package io.memberlist.internal.driver;

import static io.memberlist.internal.driver.Nodes.PATIENCE;
import static io.memberlist.internal.driver.Nodes.eventually;
import static io.memberlist.metrics.Metric.CHANNEL_CONNECTIONS_DECLINED;
import static io.memberlist.metrics.Metric.CHANNEL_CONNECTIONS_REUSED;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.NetTransport;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A busy channel between two whole nodes. The timing of keep-alive is tested in the simulator. */
@Tag("sockets")
class KeepAliveSocketsTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  private final List<Integer> received = new CopyOnWriteArrayList<>();
  private Memberlist sender;
  private Memberlist receiver;
  private Channel channel;
  private int sent;

  private void connect(UnaryOperator<Config.Builder> settings) {
    var pair = nodes.pair(settings);
    sender = pair.get(0);
    receiver = pair.get(1);
    receiver.channel("c", (from, message) -> received.add(ByteBuffer.wrap(message).getInt()));
    channel = sender.channel("c", ChannelHandler.NONE);
  }

  private void sendUntilTenMore(Metric outcome) {
    long before = sender.statistics().get(outcome);
    eventually(() -> {
      channel.send(ByteBuffer.allocate(9_000).putInt(sent++).array());
      return channel.flush(PATIENCE) && sender.statistics().get(outcome) >= before + 10;
    });
    eventually(() -> received.size() >= sent);
    assertThat(received).isEqualTo(IntStream.range(0, sent).boxed().toList());
  }

  @Test
  void batchesWithAKeyAndALabelShareAConnection() {
    connect(c -> c.secretKey(new byte[16]).label("shop"));

    sendUntilTenMore(CHANNEL_CONNECTIONS_REUSED);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void aWrappedTransportAtEitherEndGetsAConnectionForEachBatch(String wrapped) {
    TransportFactory factory =
        context -> {
          var own = NetTransport.factory().create(context);
          return context.nodeName().equals(wrapped) ? wrap(own) : own;
        };
    connect(c -> c.transportFactory(factory));

    sendUntilTenMore(CHANNEL_CONNECTIONS_DECLINED);

    assertThat(sender.statistics().get(CHANNEL_CONNECTIONS_REUSED)).isZero();
  }

  private static Transport wrap(Transport transport) {
    return (Transport)
        Proxy.newProxyInstance(
            Transport.class.getClassLoader(),
            new Class<?>[] {Transport.class},
            (proxy, method, arguments) -> method.invoke(transport, arguments));
  }

  @Test
  void aReceiverWhoseLabelsAreRemovedInFrontOfItDeclines() {
    connect(c -> c.skipInboundLabelCheck(true));

    sendUntilTenMore(CHANNEL_CONNECTIONS_DECLINED);

    assertThat(sender.statistics().get(CHANNEL_CONNECTIONS_REUSED)).isZero();
  }

  @Test
  void aRestartedSenderReusesConnectionsAgain() {
    connect(c -> c);
    sendUntilTenMore(CHANNEL_CONNECTIONS_REUSED);

    sender.leave(PATIENCE);
    sender.shutdown();
    sender.start();
    sender.join(List.of(Nodes.seed(receiver)));

    sendUntilTenMore(CHANNEL_CONNECTIONS_REUSED);
  }
}
