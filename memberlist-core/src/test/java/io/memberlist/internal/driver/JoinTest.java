package io.memberlist.internal.driver;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.AliveDelegate;
import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.MergeDelegate;
import io.memberlist.NameTakenException;
import io.memberlist.NoSeedReachableException;
import io.memberlist.NodeState;
import io.memberlist.ProtocolMismatchException;
import io.memberlist.SeedFailure;
import io.memberlist.VetoException;
import io.memberlist.internal.net.LoopbackAddresses;
import io.memberlist.metrics.Metric;
import io.memberlist.metrics.Statistics;
import io.memberlist.transport.MockNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sockets")
class JoinTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  @Test
  void bothKnowEachOtherWhenTheCallReturns() {
    var a = nodes.start("a");
    var b = nodes.start("b", c -> c.requireNodeNames(true));

    var result = b.join(List.of(Nodes.seed(a)));

    assertThat(result).isEqualTo(new JoinResult(1, 1, List.of()));
    assertThat(b.numMembers()).isEqualTo(2);
    assertThat(b.allNodes()).hasSize(2);
    Nodes.members(a, 2);
  }

  @Test
  void theDefaultPortIsTheOwnOne() {
    var other = LoopbackAddresses.assume("127.0.0.2");
    var a = nodes.start("a");
    int port = a.config().bindPort();
    var b = nodes.start("b", c -> c.bindAddr(other).bindPort(port));

    assertThat(b.join(List.of("127.0.0.1")).reached()).isEqualTo(1);
    assertThat(b.numMembers()).isEqualTo(2);
  }

  @Test
  void aSeedWithoutPortIsTriedAtTheUsualPortAsWell() {
    var network = new MockNetwork(); // which counts its ports from 1
    for (int port = 1; port < 7946; port++) {
      network.connect("other", new Statistics()).shutdown();
    }
    nodes.start("a", c -> c.transportFactory(network.factory()));
    var b = nodes.start("b", c -> c.transportFactory(network.factory()).bindPort(7950));

    assertThat(b.join(List.of("127.0.0.1"))).isEqualTo(new JoinResult(1, 1, List.of()));
  }

  @Test
  void aPeerThatAcceptsButNeverAnswersEndsWithTheTimeLimit() throws IOException {
    try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      var node = nodes.start("a", c -> c.tcpTimeout(Duration.ofMillis(50)));

      assertThatThrownBy(() -> node.join(List.of("127.0.0.1:" + silent.getLocalPort())))
          .isInstanceOfSatisfying(
              NoSeedReachableException.class,
              e ->
                  assertThat(e.failures())
                      .extracting(SeedFailure::reason)
                      .containsExactly("timed out after 50 ms"));

      assertThat(node.statistics().get(Metric.JOINS_FAILURE)).isEqualTo(1);
    }
  }

  @Test
  void theMergeDelegateOfTheSeedRefusesFirst() {
    var asked = new AtomicInteger();
    MergeDelegate refusing =
        peers -> {
          asked.incrementAndGet();
          throw new VetoException("no strangers");
        };
    var a = nodes.start("a", c -> c.merge(refusing));
    var b = nodes.start("b", c -> c.merge(refusing));

    assertThatThrownBy(() -> b.join(List.of(Nodes.seed(a))))
        .isInstanceOf(NoSeedReachableException.class)
        .hasMessageContaining("refused: vetoed by the MergeDelegate of the node that was asked");

    assertThat(asked).hasValue(1);
    assertThat(a.numMembers()).isEqualTo(1);
    assertThat(b.numMembers()).isEqualTo(1);
  }

  @Test
  void theAliveDelegateOfTheSeedFailsTheJoin() {
    var asked = new AtomicInteger();
    var a = nodes.start("a", c -> c.alive(onlyAdmitting("a", asked)));
    var b = nodes.start("b", c -> c.alive(onlyAdmitting("b", asked)));

    assertThatThrownBy(() -> b.join(List.of(Nodes.seed(a))))
        .isInstanceOf(NoSeedReachableException.class)
        .hasMessageContaining("refused: vetoed by the AliveDelegate of the node that was asked");

    assertThat(asked).hasValue(1);
    assertThat(a.numMembers()).isEqualTo(1);
    assertThat(b.numMembers()).isEqualTo(1);
  }

  private static AliveDelegate onlyAdmitting(String name, AtomicInteger refused) {
    return peer -> {
      if (!peer.name().equals(name)) {
        refused.incrementAndGet();
        throw new VetoException("not " + name);
      }
    };
  }

  @Test
  void aDefaultNodeJoinsADefaultOneAndOneThatSpeaksTheNewestVersion() {
    var a = nodes.start("a");
    var newest = nodes.start("newest", c -> c.protocolVersion(5));
    var b = nodes.start("b");

    assertThat(b.join(List.of(Nodes.seed(a))).reached()).isEqualTo(1);
    assertThat(b.join(List.of(Nodes.seed(newest))).reached()).isEqualTo(1);
    Nodes.members(b, 3);
  }

  @ParameterizedTest
  @CsvSource({"2,1", "2,3", "3,2", "3,1"})
  void neighbouringVersionsUnderstandEachOther(int first, int second) {
    var other = LoopbackAddresses.assume("127.0.0.2");
    var a = nodes.start("a", c -> c.protocolVersion(first));
    int port = a.config().bindPort();
    var b = nodes.start("b", c -> c.protocolVersion(second).bindAddr(other).bindPort(port));

    assertThat(b.join(List.of(Nodes.seed(a))).reached()).isEqualTo(1);

    Nodes.members(a, 2);
    Nodes.members(b, 2);
  }

  @Test
  void nodesJoinOverIpv6() {
    Assumptions.assumeTrue(LoopbackAddresses.exists("::1"), "no IPv6 loopback");
    var a = nodes.start("a", c -> c.bindAddr("::1"));
    var b = nodes.start("b", c -> c.bindAddr("::1"));

    assertThat(b.join(List.of("a/[::1]:" + a.config().bindPort())).reached()).isEqualTo(1);
    assertThat(b.numMembers()).isEqualTo(2);
    Nodes.members(a, 2);
  }

  @Test
  void aWrongKeyIsToldByThePeer() {
    var a = nodes.start("a", c -> c.secretKey(new byte[24]));
    var other = new byte[24];
    other[0] = 1;
    var b = nodes.start("b", c -> c.secretKey(other));

    // b cannot read the answer either: that is encrypted with a's key
    assertThatThrownBy(() -> b.join(List.of(Nodes.seed(a))))
        .isInstanceOf(NoSeedReachableException.class)
        .hasMessageContaining("could not decrypt the answer");
    assertThat(a.statistics().get(Metric.STREAMS_REFUSED_DECRYPT)).isEqualTo(1);
    assertThat(List.of(a.numMembers(), b.numMembers())).containsExactly(1, 1);
  }

  @Test
  void aNodeWithoutKeyIsToldWhatIsWrong() {
    var a = nodes.start("a", c -> c.secretKey(new byte[16]).gossipVerifyOutgoing(false));
    var b = nodes.start("b");

    assertThatThrownBy(() -> b.join(List.of(Nodes.seed(a))))
        .isInstanceOf(NoSeedReachableException.class)
        .hasMessageContaining("refused: ")
        .hasMessageContaining("not encrypted");
  }

  @Test
  void everyAddressIsContacted() {
    var a = nodes.start("a");
    var b = nodes.start("b");
    var c = nodes.start("c");

    assertThat(c.join(List.of(Nodes.seed(a), Nodes.seed(b))).reached()).isEqualTo(2);
    assertThat(c.numMembers()).isEqualTo(3);
  }

  @Test
  void noSeedsAreNoFailure() {
    var a = nodes.start("a");

    assertThat(a.join(List.of())).isEqualTo(new JoinResult(0, 0, List.of()));
    assertThat(a.statistics().get(Metric.JOINS_FAILURE)).isZero();
  }

  @Test
  void whatFailedIsReportedBesideWhatWasReached() {
    var a = nodes.start("a");
    var b = nodes.start("b");

    var result = b.join(List.of("127.0.0.1:" + closedPort(), Nodes.seed(a), "127.0.0.1:99999"));

    assertThat(result.reached()).isEqualTo(1);
    assertThat(result.failures()).hasSize(2);
    assertThat(result.failures().get(0).reason()).isEqualTo("connection refused");
    assertThat(result.failures().get(1).reason()).startsWith("not an address: ");
    assertThat(b.statistics().get(Metric.JOINS_SUCCESS)).isEqualTo(1);
  }

  @Test
  void ifAllFailEachIsNamed() {
    var b = nodes.start("b");

    assertThatThrownBy(() -> b.join(List.of(Nodes.UNKNOWN_HOST, "127.0.0.1:" + closedPort())))
        .isInstanceOfSatisfying(
            NoSeedReachableException.class,
            e ->
                assertThat(e.failures())
                    .extracting(SeedFailure::reason)
                    .containsExactly("unknown host", "connection refused"));
    assertThat(b.numMembers()).isEqualTo(1);
  }

  @Test
  void joiningOneselfCountsButIsNobodyElse() {
    var a = nodes.start("a");

    var result = a.join(List.of(Nodes.address(a)));

    assertThat(result).isEqualTo(new JoinResult(1, 0, List.of()));
    assertThat(a.numMembers()).isEqualTo(1);
  }

  @Test
  void aNodeWhoseNameIsTakenIsToldByWhomAndLeavesTheOtherAlone() {
    var pair = nodes.pair(c -> c);
    var second = nodes.start("a");

    var result = second.join(List.of(Nodes.address(pair.get(1))));

    assertThat(List.of(result.reached(), result.others())).containsExactly(1, 0);
    assertThat(result.nameTaken()).isPresent();
    assertThat(result.nameTaken().get())
        .hasMessageContaining("the name a is taken by " + Nodes.address(pair.get(0)))
        .extracting(NameTakenException::holder)
        .isEqualTo(pair.get(0).localNode().address());
    assertThat(second.numMembers()).isEqualTo(1);
    second.leave(Duration.ofSeconds(10));
    assertThat(pair.get(1).node("a").orElseThrow().state()).isEqualTo(NodeState.ALIVE);
  }

  @Test
  void aNameThatNobodyChoseGetsSomethingUniqueIfItIsTaken() {
    var a = nodes.start("a");
    var second = nodes.start("b", c -> c.nameUnlessTaken("a"));

    assertThat(second.join(List.of(Nodes.address(a)))).isEqualTo(new JoinResult(1, 1, List.of()));

    assertThat(second.localNode().name()).matches("a-[0-9a-f]{8}");
    assertThat(second.config().name()).isEqualTo(second.localNode().name());
    Nodes.members(a, 2);
  }

  @Test
  void aSeedWithoutNameIsRefusedIfNamesAreRequired() {
    var a = nodes.start("a");
    var b = nodes.start("b", c -> c.requireNodeNames(true));

    assertThatThrownBy(() -> b.join(List.of(Nodes.address(a))))
        .hasMessageContaining("requireNodeNames");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeThatAnswersSomethingElseIsNotMemberlist(boolean encrypted) throws Exception {
    try (var http = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      var server = Nodes.inBackground(() -> answer(http, "HTTP/1.1 400 Bad Request\r\n\r\n"));
      var a = nodes.start("a", c -> encrypted ? c.secretKey(new byte[16]) : c);

      assertThatThrownBy(() -> a.join(List.of("127.0.0.1:" + http.getLocalPort())))
          .hasMessageContaining("the answer is not memberlist's (is this the right port?)");
      server.get();
    }
  }

  @Test
  void aNodeThatClosesWithoutAnswerHasAnotherLabelOrKey() throws Exception {
    try (var closing = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      var server = Nodes.inBackground(() -> answer(closing, ""));
      var a = nodes.start("a");

      assertThatThrownBy(() -> a.join(List.of("127.0.0.1:" + closing.getLocalPort())))
          .hasMessageContaining(
              "connection closed without an answer (different label or encryption?)");
      server.get();
    }
  }

  private static void answer(ServerSocket listening, String text) {
    try (Socket socket = listening.accept()) {
      assertThat(socket.getInputStream().read(new byte[100])).isPositive();
      socket.getOutputStream().write(text.getBytes(ISO_8859_1));
      socket.shutdownOutput();
      while (socket.getInputStream().read() >= 0) {
        // until the other side has enough
      }
    } catch (IOException e) {
      // the other side closed
    }
  }

  @Test
  void incompatibleVersionsAreATypedFailureOfTheirOwn() {
    var a =
        nodes.start(
            "a", c -> c.delegateProtocolMin(5).delegateProtocolVersion(5).delegateProtocolMax(5));
    var b = nodes.start("b");

    assertThatThrownBy(() -> b.join(List.of(Nodes.seed(a))))
        .isInstanceOfSatisfying(
            ProtocolMismatchException.class, e -> assertThat(e.delegate()).isTrue());
    assertThat(b.numMembers()).isEqualTo(1);
  }

  @Test
  void silentSeedsDoNotHoldUpTheGoodOneAndTheDeadlineCounts() throws Exception {
    var a = nodes.start("a");
    var b = nodes.start("b", c -> c.tcpTimeout(Duration.ofMinutes(2)));
    var silent = new ArrayList<ServerSocket>();
    try {
      var seeds = new ArrayList<String>();
      for (int i = 0; i < 9; i++) {
        silent.add(new ServerSocket(0, 10, InetAddress.getLoopbackAddress()));
        seeds.add("127.0.0.1:" + silent.get(i).getLocalPort());
      }
      assertThatThrownBy(() -> b.join(seeds, Duration.ofMillis(50)))
          .isInstanceOfSatisfying(
              NoSeedReachableException.class,
              e ->
                  assertThat(e.failures())
                      .hasSize(9)
                      .extracting(SeedFailure::reason)
                      .containsOnly("timed out after 50 ms"));

      seeds.add(Nodes.seed(a));
      var join = Nodes.inBackground(() -> b.join(seeds, Duration.ofMinutes(2)));
      Nodes.members(b, 2);
      assertThat(join).isNotDone();
      b.shutdown();
      assertThatThrownBy(() -> join.get(60, SECONDS)).isInstanceOf(ExecutionException.class);
    } finally {
      for (var socket : silent) {
        socket.close();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aNodeThatDoesNotAnswerHoldsNobodyUpWhoIsIn(boolean silentFirst) throws Exception {
    var a = nodes.start("a");
    var b = nodes.start("b", c -> c.tcpTimeout(Duration.ofMinutes(2)));
    try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      var seeds = new ArrayList<>(List.of(Nodes.seed(a)));
      seeds.add(silentFirst ? 0 : 1, "127.0.0.1:" + silent.getLocalPort());

      var result = Nodes.inBackground(() -> b.join(seeds)).get(60, SECONDS);

      assertThat(List.of(result.reached(), result.others())).containsExactly(1, 1);
      assertThat(result.failures()).hasSize(1);
      assertThat(result.failures().get(0).reason()).startsWith("timed out after ");
    }
  }

  @Test
  void aShutdownEndsAJoin() throws Exception {
    try (var silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      var a = nodes.start("a", c -> c.tcpTimeout(Duration.ofMinutes(2)));
      var join = Nodes.inBackground(() -> a.join(List.of("127.0.0.1:" + silent.getLocalPort())));
      silent.accept().close();
      var second = Nodes.inBackground(() -> a.join(List.of("127.0.0.1:" + silent.getLocalPort())));
      try (Socket held = silent.accept()) {
        a.shutdown();

        assertThatThrownBy(() -> second.get(60, SECONDS))
            .isInstanceOf(ExecutionException.class)
            .hasCauseInstanceOf(IllegalStateException.class);
        assertThat(held.isConnected()).isTrue();
      }
      assertThatThrownBy(() -> join.get(60, SECONDS)).isInstanceOf(ExecutionException.class);
    }
  }

  @Test
  void syncExchangesStateNow() {
    var pair = nodes.pair(c -> c.gossipInterval(Duration.ZERO));
    Memberlist c = nodes.start("c", s -> s.gossipInterval(Duration.ZERO));
    c.join(List.of(Nodes.seed(pair.get(0))));
    Nodes.members(pair.get(0), 3);

    Nodes.eventually(() -> {
      pair.get(1).sync();
      return pair.get(1).numMembers() == 3;
    });
  }

  @Test
  void syncNeedsSomebodyElse() {
    var a = nodes.start("a");

    assertThatThrownBy(a::sync).isInstanceOf(IllegalStateException.class);
  }

  private static int closedPort() {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
