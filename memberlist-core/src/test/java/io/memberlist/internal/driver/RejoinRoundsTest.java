package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.EventDelegate;
import io.memberlist.JoinResult;
import io.memberlist.NoSeedReachableException;
import io.memberlist.internal.net.FormerMember;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.MockNetwork;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rejoin over sockets (§21.1); when and how often is a matter of the core. */
@Tag("sockets")
class RejoinRoundsTest {

  private static final Duration INTERVAL = Duration.ofMillis(50);

  @RegisterExtension final Nodes nodes = new Nodes();

  private final CompletableFuture<JoinResult> rejoined = new CompletableFuture<>();

  private final EventDelegate events =
      new EventDelegate() {
        @Override
        public void notifyRejoin(JoinResult result) {
          rejoined.complete(result);
        }
      };

  @Test
  void seedsThatDidNotAnswerAreTriedAgain() {
    int port = freePort();
    var a =
        nodes.start(
            "a",
            c ->
                c.events(events)
                    .rejoin(c.build().rejoin().withEnabled(true).withInterval(INTERVAL)));
    assertThatThrownBy(() -> a.join(List.of("127.0.0.1:" + port)))
        .isInstanceOf(NoSeedReachableException.class);

    nodes.start("b", c -> c.bindPort(port));

    Nodes.members(a, 2);
    assertThat(rejoined).succeedsWithin(Duration.ofSeconds(20));
    assertThat(rejoined.join().others()).isEqualTo(1);
  }

  @Test
  void theSourceOfSeedsIsAskedBeforeEveryRound() {
    var source = new AtomicReference<Collection<String>>(List.of());
    var a =
        nodes.start(
            "a",
            c ->
                c.events(events)
                    .rejoinSeeds(source::get)
                    .rejoin(c.build().rejoin().withEnabled(true).withInterval(INTERVAL)));
    var b = nodes.start("b");

    source.set(List.of(Nodes.UNKNOWN_HOST, Nodes.address(a), Nodes.address(b)));

    Nodes.members(a, 2);
    assertThat(rejoined).succeedsWithin(Duration.ofSeconds(20));
    assertThat(rejoined.join().reached()).isEqualTo(1);
  }

  /** As behind the virtual address of a load balancer. */
  @Test
  void aSeedThatLeadsToAKnownMemberIsNoNews() {
    var network = new MockNetwork();
    var source = new AtomicReference<Collection<String>>(List.of());
    var rounds = new AtomicInteger();
    var b = nodes.start("b", c -> c.transportFactory(network.factory()));
    var a =
        nodes.start(
            "a",
            c ->
                c.transportFactory(network.factory())
                    .events(events)
                    .rejoinSeeds(() -> {
                      rounds.incrementAndGet();
                      return source.get();
                    })
                    .rejoin(c.build().rejoin().withEnabled(true).withInterval(INTERVAL)));
    // If a joined b, one of its rounds could overtake that join, and would rightly report news.
    b.join(List.of(Nodes.seed(a)));
    Nodes.members(a, 2);

    source.set(List.of("b/127.0.0.1:9999"));
    int before = rounds.get();
    Nodes.eventually(() -> rounds.get() > before + 4);

    assertThat(b.statistics().get(Metric.TCP_ACCEPT)).isGreaterThan(2);
    assertThat(rejoined).isNotDone();
  }

  @Test
  void aSeedThatRestartsIsFoundWithoutWaitingForARound() {
    int port = freePort();
    var seed = nodes.start("seed", c -> c.bindPort(port));
    var a =
        nodes.start("a", c -> c.rejoin(r -> r.withEnabled(true).withInterval(Duration.ofDays(1))));
    a.join(List.of(Nodes.address(seed)));
    Nodes.members(seed, 2);
    seed.leave(Nodes.PATIENCE);
    Nodes.members(a, 1);
    long accepted = seed.statistics().get(Metric.TCP_ACCEPT);
    Nodes.eventually(() -> seed.statistics().get(Metric.TCP_ACCEPT) >= accepted + 2);
    seed.shutdown();

    var restarted = nodes.start("seed", c -> c.bindPort(port));

    Nodes.members(restarted, 2);
  }

  @Test
  void aFormerMemberMustAnswerToItsNameAndAStrangerIsLeftInPeace() {
    var a = nodes.start("a");
    var stranger = nodes.start("stranger");
    var entry = "b/" + Nodes.address(stranger);

    for (int attempt = 0; attempt < 10; attempt++) {
      assertThatThrownBy(() -> a.join(List.of(FormerMember.mark(entry))))
          .hasMessageContaining(entry + ": no answer to this name");
    }

    assertThat(stranger.statistics().get(Metric.TCP_ACCEPT)).isEqualTo(5);
    assertThat(stranger.allNodes()).hasSize(1);
    assertThat(a.join(List.of(FormerMember.mark(Nodes.seed(stranger)))).others()).isEqualTo(1);
  }

  /** Stays below the ports that systems hand out, so that no other socket gets it meanwhile. */
  private static int freePort() {
    return new Random()
        .ints(100, 10_000, 20_000)
        .filter(RejoinRoundsTest::isFree)
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(int port) {
    var loopback = InetAddress.getLoopbackAddress();
    try (var tcp = new ServerSocket(port, 1, loopback);
        var udp = new DatagramSocket(port, loopback)) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
