package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.memberlist.TransportException;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.transport.Address;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Exceptions that the Javadoc of {@code Memberlist} promises for calls that cannot succeed. */
@Tag("sockets")
class DocumentedExceptionsTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  @Test
  void aStoppedNodeRefusesWhatNeedsARunningOne() {
    var node = nodes.start("a");
    var self = node.localNode();
    node.shutdown();

    List<ThrowingCallable> calls =
        List.of(
            () -> node.join(List.of()),
            () -> node.updateNode(Duration.ZERO),
            node::advertisedAddress,
            () -> node.sendToAddress(new Address(self.address(), "a"), new byte[1]),
            () -> node.ping("a", self.address()),
            () -> node.verify(true, true),
            node::sync,
            () -> node.forget("b"));

    for (var call : calls) {
      assertThatIllegalStateException().isThrownBy(call).withMessageContaining("is not running");
    }
  }

  @Test
  void theDeadlineOfAJoinMustBePositive() {
    var node = nodes.start("a");

    for (var deadline : List.of(Duration.ZERO, Duration.ofMillis(-1))) {
      assertThatIllegalArgumentException().isThrownBy(() -> node.join(List.of(), deadline));
    }
  }

  @Test
  void theTimeoutOfAnUpdateMustNotBeNegative() {
    var node = nodes.start("a");

    assertThatIllegalArgumentException().isThrownBy(() -> node.updateNode(Duration.ofMillis(-1)));
  }

  @Test
  void anAddressNeedsANameIfNamesAreRequired() {
    var node = nodes.start("a", config -> config.requireNodeNames(true));
    var nameless = new Address(node.localNode().address(), null);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> node.sendToAddress(nameless, new byte[1]))
        .withMessageContaining("requireNodeNames");
  }

  @Test
  void aPingToAnUnknownHostIsATransportFailure() {
    var node = nodes.start("a");
    var unknown = InetSocketAddress.createUnresolved(Nodes.UNKNOWN_HOST, 7946);

    assertThatExceptionOfType(TransportException.class)
        .isThrownBy(() -> node.ping("b", unknown))
        .withMessageContaining("unknown host");
  }

  @Test
  void aSyncWithAMemberThatIsDownIsATransportFailure() {
    var pair = nodes.pair(config -> config.probeInterval(Duration.ZERO));
    pair.get(1).shutdown();

    assertThatExceptionOfType(TransportException.class).isThrownBy(pair.get(0)::sync);
  }

  @Test
  void theChannelsOfTheNodeItselfCannotBeOpened() {
    var node = nodes.add(Nodes.config("a").build());

    for (var name : List.of("memberlist.witness", "memberlist.introductions")) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> node.channel(name, ChannelHandler.NONE));
    }
  }

  @Test
  void aNodeCannotForgetItselfEvenAfterItHasLeft() {
    var node = nodes.start("a");
    node.leave(Duration.ZERO);

    assertThatIllegalStateException().isThrownBy(() -> node.forget("a"));
    assertThat(node.localNode().name()).isEqualTo("a");
  }
}
