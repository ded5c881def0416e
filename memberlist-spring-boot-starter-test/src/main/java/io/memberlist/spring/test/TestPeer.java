package io.memberlist.spring.test;

import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Ownership;
import io.memberlist.test.VirtualNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A simulated peer of the application's node. Others notice its actions as time advances. */
public final class TestPeer {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Supplies the peer's tags as its metadata. */
  static final class Announcement implements Delegate {
    private volatile Map<String, String> tags = Map.of();

    @Override
    public byte[] nodeMeta(int limit) {
      return tags.isEmpty() ? new byte[0] : Tags.encode(tags);
    }
  }

  private final TestCluster cluster;
  private final VirtualNode node;
  private final Announcement announcement;
  private @Nullable ManagedOwnership ownership;

  TestPeer(TestCluster cluster, VirtualNode node, Announcement announcement) {
    this.cluster = cluster;
    this.node = node;
    this.announcement = announcement;
  }

  /** Returns the peer's name, such as {@code peer-1}. */
  public String name() {
    return node.name();
  }

  /** Returns the peer's {@link Memberlist}. */
  public Memberlist memberlist() {
    return node.memberlist();
  }

  /** Simulates a crash, stopping the peer without leaving the cluster. */
  public void fail() {
    node.kill();
  }

  /** Pauses the peer for the given time, as a long garbage collection would. */
  public void pause(Duration length) {
    node.pause(length);
  }

  /** Leaves the cluster gracefully. The peer keeps responding. */
  public void leave() {
    node.memberlist().leave(TIMEOUT);
    cluster.awaitListeners();
  }

  /** Restarts the peer and joins the cluster. Does nothing if it is running and has not left. */
  public void restart() {
    if (node.memberlist().status() == Memberlist.Status.LEFT) {
      node.memberlist().shutdown();
    }
    if (!node.running()) {
      node.restart();
      if (ownership != null) {
        ownership.setReady(true);
      }
      cluster.awaitListeners();
    }
  }

  /**
   * Makes the peer an instance of the application that takes its share of the keys, until the test
   * method ends. Time advances until it has taken over.
   *
   * @return the peer's view of who owns what
   * @throws IllegalStateException if the application does not use ownership, or the peer is stopped
   */
  public Ownership shareKeys() {
    var application =
        cluster
            .ownership()
            .orElseThrow(() ->
                new IllegalStateException(
                    "The application does not use ownership: no bean injects Ownership or"
                        + " listens for OwnershipChangedEvent"));
    var own = ownership == null ? application.builderFor(memberlist()).build() : ownership;
    ownership = own;
    own.setReady(true);
    cluster.awaitTakeover(application);
    return own;
  }

  void stopSharingKeys() {
    if (ownership != null) {
      ownership.close();
      ownership = null;
    }
  }

  /** Replaces the peer's tags and announces them. */
  public void updateTags(Map<String, String> tags) {
    announcement.tags = new TreeMap<>(tags);
    node.memberlist().updateNode(TIMEOUT);
    cluster.awaitListeners();
  }

  /**
   * Sends a message to the application over a stream.
   *
   * @throws io.memberlist.TransportException if the application's node is unreachable
   */
  public void send(byte[] message) {
    node.memberlist().sendReliable(cluster.local().memberlist().localNode(), message);
    cluster.awaitListeners();
  }

  /** Returns copies of the messages that the peer has received, in order. */
  public List<byte[]> messages() {
    return node.messages();
  }

  @Override
  public String toString() {
    return node.toString();
  }
}
