package io.memberlist.cli.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Node;
import io.memberlist.cli.AccessOptions;
import io.memberlist.cli.agent.AgentDriver;
import io.memberlist.internal.net.Resolver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sockets")
class ExchangeSourceTest {

  /** The name {@code orders} has two addresses; a node listens at the second one only. */
  private record Names(int port) implements Resolver {

    @Override
    public List<InetAddress> addresses(String host) throws UnknownHostException {
      return List.of(InetAddress.getByName("127.0.0.2"), InetAddress.getByName("127.0.0.1"));
    }

    @Override
    public List<InetSocketAddress> services(String name) {
      return List.of(InetSocketAddress.createUnresolved("orders", port));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders:PORT", "a/orders:PORT", "srv+_gossip._tcp.orders"})
  void aNameOrServiceMayStandForSeveralMachines(String seed) throws IOException {
    try (var a = AgentDriver.start("a")) {
      int port = Integer.parseInt(a.address().replaceAll(".*:", ""));
      var source =
          new ExchangeSource(
              seed.replace("PORT", String.valueOf(port)),
              new AccessOptions(),
              Duration.ofSeconds(30),
              new Names(port));

      assertThat(source.read()).extracting(Node::name).containsExactly("a");
    }
  }

  @Test
  void whoDoesNotAnswerHoldsUpNobodyElse() throws IOException {
    try (var a = AgentDriver.start("a");
        var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var source =
          new ExchangeSource(
              "127.0.0.1:" + silent.getLocalPort() + "," + a.address(),
              new AccessOptions(),
              Duration.ofHours(1),
              new Names(0));

      assertThat(source.read()).extracting(Node::name).containsExactly("a");
    }
  }
}
