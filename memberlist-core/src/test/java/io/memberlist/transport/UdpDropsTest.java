package io.memberlist.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.memberlist.metrics.Statistics;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sockets")
class UdpDropsTest {

  private static final int PACKET = 60_000;

  /**
   * Nobody fetches the packets, so most of what is more than the receive buffer holds is dropped.
   */
  @EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1", "0.0.0.0"})
  void packetsThatNobodyFetchesInTimeAreCounted(String bindAddr) throws Exception {
    var transport = NetTransport.bind("a", List.of(bindAddr), 0, new Statistics());
    try {
      var to = new Address(new InetSocketAddress("127.0.0.1", transport.boundPort()), null);
      assertThat(transport.droppedPackets()).isZero();

      for (int i = 0; i < 200; i++) {
        transport.writeTo(new byte[PACKET], 0, PACKET, to);
      }

      assertThat(transport.droppedPackets()).isBetween(1L, 200L);
    } finally {
      transport.shutdown();
    }
  }

  @Test
  void onlyTheSocketOfTheSameAddressCounts() throws Exception {
    var table =
        List.of(
            " 1: 0100007F:1F0A 00000000:0000 07 00000000:00000000 00:0 0 0 0 1 2 0 5",
            " 2: 0200007F:1F0A 00000000:0000 07 00000000:00000000 00:0 0 0 0 1 2 0 6",
            " 3: 0100007F:1F0B 00000000:0000 07 00000000:00000000 00:0 0 0 0 1 2 0 7");

    var address = InetAddress.getByName("127.0.0.1");

    assertThat(table)
        .extracting(line -> UdpDrops.of(address, 0x1F0A, line))
        .containsExactly(5L, 0L, 0L);
  }

  @EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
  @Test
  void lossesAreFoundAfterTheReceiverHasCaughtUp() throws Exception {
    var transport = NetTransport.bind("a", List.of("127.0.0.1"), 0, new Statistics());
    try {
      var to = new Address(new InetSocketAddress("127.0.0.1", transport.boundPort()), null);
      for (int i = 0; i < 200; i++) {
        transport.writeTo(new byte[PACKET], 0, PACKET, to);
      }
      var lastLength = new AtomicInteger();
      transport.start(
          (buffer, offset, length, from, nanos) -> lastLength.set(length), stream -> {});
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> {
            boolean caughtUp = lastLength.get() == 1;
            if (!caughtUp) {
              transport.writeTo(new byte[1], 0, 1, to);
            }
            return caughtUp;
          });

      assertThat(transport.droppedPackets()).isPositive().isEqualTo(transport.droppedPackets());
    } finally {
      transport.shutdown();
    }
  }
}
