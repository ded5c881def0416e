package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.AliveDelegate;
import io.memberlist.Config;
import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.Memberlist.Status;
import io.memberlist.MergeDelegate;
import io.memberlist.NoPingResponseException;
import io.memberlist.Node;
import io.memberlist.PingDelegate;
import io.memberlist.TrafficObserver;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An application that throws, waits, leaves its threads interrupted and shuts its node down at any
 * moment: everything ends, nothing is left, and the node can be a member again afterwards.
 */
@Tag("sockets")
class UnrulyApplicationTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  @Test
  void aNodeSurvivesItsApplication() throws Exception {
    run(0, 12);
  }

  @Test
  @Tag("extended")
  void aNodeSurvivesItsApplicationHoweverOftenThatIsTried() throws Exception {
    run(100, 500);
  }

  private void run(int from, int to) throws Exception {
    var a = nodes.start("a");
    for (int seed = from; seed < to; seed++) {
      survives(a, seed);
    }
  }

  private void survives(Memberlist peer, int seed) throws Exception {
    var application = new Application(seed);
    var node = nodes.add(application.install(Nodes.config("b")).build());
    application.node = node;
    node.observe(application);
    var use = Nodes.inBackground(() -> application.use(peer));
    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(new Random(seed).nextInt(60_000)));

    Nodes.inBackground(node::shutdown).get(60, TimeUnit.SECONDS);
    use.get(60, TimeUnit.SECONDS);
    application.calm = true;
    node.shutdown();

    assertThat(node.status()).as("seed %d", seed).isEqualTo(Status.STOPPED);
    Nodes.eventually(() -> Nodes.threads("b").isEmpty());
    node.start();
    node.join(List.of(Nodes.seed(peer)));
    Nodes.eventually(() -> reaches(node, peer));
    node.shutdown();
  }

  private static boolean reaches(Memberlist node, Memberlist peer) {
    try {
      return !node.ping("a", peer.localNode().address()).isNegative();
    } catch (NoPingResponseException e) {
      return false; // it has little time here
    }
  }

  private static final class Application
      implements Delegate,
          EventDelegate,
          AliveDelegate,
          MergeDelegate,
          PingDelegate,
          TrafficObserver {

    private final Random random;
    private volatile boolean calm;
    private volatile @Nullable Memberlist node;

    Application(int seed) {
      random = new Random(seed);
    }

    Config.Builder install(Config.Builder config) {
      return config
          .delegate(this)
          .events(this)
          .alive(this)
          .merge(this)
          .ping(this)
          .probeInterval(Duration.ofMillis(20))
          .probeTimeout(Duration.ofMillis(15));
    }

    /** Everything that an application may ask for, in any state of the node. */
    void use(Memberlist peer) {
      attempt(() -> running().start());
      attempt(() -> running().join(List.of(Nodes.seed(peer))));
      attempt(() -> running().sendReliable(peer.localNode(), new byte[3]));
      attempt(() -> running().updateNode(Duration.ofMillis(20)));
      attempt(() -> running().sync());
      attempt(() -> running().leave(Duration.ofMillis(20)));
    }

    private Memberlist running() {
      return Objects.requireNonNull(node);
    }

    private static void attempt(Runnable call) {
      try {
        call.run();
      } catch (RuntimeException | Error e) {
        // it has shut the node down itself, or thrown
      }
    }

    private void misbehave() {
      if (calm) {
        return;
      }
      switch (random.nextInt(12)) {
        case 0 -> throw new IllegalStateException("of the application");
        case 1 -> throw new Error("of the application");
        case 2 -> throw new OutOfMemoryError("of the application");
        case 3 -> Thread.currentThread().interrupt();
        case 4 -> LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(30)));
        case 5 -> {
          if (node != null && random.nextInt(4) == 0) {
            attempt(() -> running().shutdown());
          }
        }
        default -> {}
      }
    }

    @Override
    public byte[] nodeMeta(int limit) {
      misbehave();
      return new byte[1];
    }

    @Override
    public void notifyMsg(byte[] message) {
      misbehave();
    }

    @Override
    public List<byte[]> getBroadcasts(int overhead, int limit) {
      misbehave();
      return List.of();
    }

    @Override
    public byte[] localState(boolean join) {
      misbehave();
      return new byte[1];
    }

    @Override
    public void mergeRemoteState(byte[] state, boolean join) {
      misbehave();
    }

    @Override
    public void notifyJoin(Node joined) {
      misbehave();
    }

    @Override
    public void notifyLeave(Node left) {
      misbehave();
    }

    @Override
    public void notifyAlive(Node candidate) {
      misbehave();
    }

    @Override
    public void notifyMerge(List<Node> peers) {
      misbehave();
    }

    @Override
    public byte[] ackPayload() {
      misbehave();
      return new byte[0];
    }

    @Override
    public void notifyPingComplete(Node answered, Duration rtt, byte[] payload) {
      misbehave();
    }

    @Override
    public void received(Kind kind, @Nullable String peer, InetSocketAddress from, int bytes) {
      misbehave();
    }
  }
}
