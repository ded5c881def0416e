package io.memberlist.spring.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Problem;
import io.memberlist.spring.test.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A first host without a key says that other machines try to join it. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class TripwireTest {

  private static final InetAddress HOST = InetAddress.getLoopbackAddress();

  private final InetSocketAddress address = new InetSocketAddress(HOST, Ports.free());
  private volatile Instant now = Instant.EPOCH;

  /** Takes every caller for another machine. */
  private Tripwire tripwire(InetSocketAddress... addresses) {
    return new Tripwire(List.of(addresses), caller -> false, () -> now, Thread::new);
  }

  private void connect() throws IOException {
    try (var socket = new Socket(HOST, address.getPort())) {
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  private static List<String> errors(CapturedOutput output) {
    return output.getAll().lines().filter(line -> line.matches(".*ERROR.*Refused a.*")).toList();
  }

  @Test
  void anotherMachineIsAnErrorOnceAMinute(CapturedOutput output) throws IOException {
    try (var unused = tripwire(address)) {
      connect();
      connect();
      assertThat(errors(output))
          .singleElement()
          .asString()
          .contains("memberlist.secret-key", "openssl rand", "memberlist.trusted-network=true");

      now = now.plus(Tripwire.LOG_INTERVAL);
      connect();
      assertThat(errors(output)).hasSize(2);
    }
  }

  @Test
  void itIsAProblemUntilTheConnectionsHaveEnded() throws IOException {
    try (var tripwire = tripwire(address)) {
      assertThat(tripwire.problems()).isEmpty();
      connect();
      now = now.plus(Tripwire.MEMORY).minusSeconds(1);
      connect();
      now = now.plusSeconds(2);

      assertThat(tripwire.problems())
          .singleElement()
          .returns(Problem.Code.NOT_JOINED, Problem::code)
          .returns(Instant.EPOCH, Problem::since);

      now = now.plus(Tripwire.MEMORY);
      assertThat(tripwire.problems()).isEmpty();
    }
  }

  @Test
  void anAddressThatIsTakenLeavesTheOthersWatched() throws IOException {
    try (var taken = new ServerSocket(0, 1, HOST);
        var tripwire = tripwire(new InetSocketAddress(HOST, taken.getLocalPort()), address)) {
      connect();

      assertThat(tripwire.problems()).hasSize(1);
    }
  }
}
