package io.memberlist.sample.demo;

import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.NodeMetadataException;
import io.memberlist.OperationTimeoutException;
import io.memberlist.cluster.ManagedOwnership;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;

/**
 * A demo node that can be killed, paused, slowed down and restarted. Any thread may read its state.
 */
final class DemoNode {

  private static final Logger log = LoggerFactory.getLogger(DemoNode.class);
  private static final Duration LEAVE = Duration.ofSeconds(5);
  private static final Duration UPDATE = Duration.ofSeconds(5);

  /** The node's real condition, whatever other members believe. */
  enum Status {
    RUNNING,
    PAUSED,
    SLOW,
    KILLED,
    LEFT;

    String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final IntFunction<Memberlist> nodeFactory;
  private volatile Memberlist memberlist;
  private final Function<Memberlist, NodeServices> servicesFactory;
  private volatile NodeServices services;
  private final DemoLink link;
  private final DemoDelegate delegate;

  /** KILLED or LEFT while the node is not running. Any other status follows from its link. */
  private volatile @Nullable Status ended = Status.LEFT;

  private volatile int port;

  /**
   * Creates a node without starting it.
   *
   * @param nodeFactory creates the node for a port, where 0 means any free port
   * @param servicesFactory creates the node's shard ownership, coordinator, key rotation and cache
   */
  DemoNode(
      IntFunction<Memberlist> nodeFactory,
      Function<Memberlist, NodeServices> servicesFactory,
      DemoLink link,
      DemoDelegate delegate) {
    this.nodeFactory = nodeFactory;
    memberlist = nodeFactory.apply(0);
    this.servicesFactory = servicesFactory;
    services = servicesFactory.apply(memberlist);
    this.link = link;
    this.delegate = delegate;
  }

  String name() {
    return memberlist.config().name();
  }

  Memberlist memberlist() {
    return memberlist;
  }

  ManagedOwnership ownership() {
    return services.ownership();
  }

  NodeServices services() {
    return services;
  }

  Status status() {
    var how = ended;
    if (how != null) {
      return how;
    }
    if (link.gate().isClosed()) {
      return Status.PAUSED;
    }
    return link.slowness().equals(DemoLink.Slowness.NONE) ? Status.RUNNING : Status.SLOW;
  }

  /** Returns the node's port, even while it is stopped. */
  int port() {
    return port;
  }

  boolean observing() {
    return running() && !link.gate().isClosed();
  }

  boolean running() {
    return ended == null;
  }

  /** Starts the node. A restart keeps the name and port. */
  void start() {
    if (port != 0) {
      memberlist = nodeFactory.apply(port);
      services = servicesFactory.apply(memberlist);
    }
    try {
      memberlist.start();
    } catch (MemberlistException e) {
      services.close();
      throw new RefusedException(HttpStatus.CONFLICT, name() + " cannot start: " + e.getMessage());
    }
    port = memberlist.config().bindPort();
    ended = null;
  }

  /** Joins the cluster and takes on shards. */
  void join(List<String> seeds) {
    if (!seeds.isEmpty()) {
      try {
        memberlist.join(seeds);
      } catch (MemberlistException e) {
        log.info("{} has not joined yet: {}", name(), e.getMessage());
      }
    }
    services.ownership().setReady(true);
  }

  /** Simulates a crash by stopping the node without notifying other members. */
  void kill() {
    ended = Status.KILLED;
    // Close the sockets first, or the shutdown would hand the node's shards over.
    link.sever();
    memberlist.shutdown();
    resume();
    services.close();
  }

  void leave() {
    ended = Status.LEFT;
    resume();
    services.close();
    try {
      memberlist.leave(LEAVE);
    } catch (MemberlistException e) {
      log.info("{} could not leave gracefully: {}", name(), e.getMessage());
    } finally {
      memberlist.shutdown();
    }
  }

  void pause() {
    link.gate().close();
  }

  void endPause() {
    link.gate().open();
  }

  void slow(DemoLink.Slowness how) {
    link.slow(how);
  }

  /** Ends any pause or slowdown. */
  void resume() {
    link.slow(DemoLink.Slowness.NONE);
    endPause();
  }

  /** Forgets a departed member, and returns whether it did. A paused or stopped node cannot. */
  synchronized boolean forget(String member) {
    try {
      return observing() && memberlist.forget(member);
    } catch (IllegalStateException _) {
      return false; // It still sees the member, as on the other side of a cut.
    }
  }

  /** Publishes a cluster event and returns its id. */
  String publish(Object event) {
    return delegate.events().publish(event);
  }

  Map<String, String> tags() {
    return new TreeMap<>(delegate.tags());
  }

  /** Replaces the node's tags and announces them to the cluster. */
  void tag(Map<String, String> wanted) {
    var before = delegate.tags();
    delegate.tags(wanted);
    try {
      memberlist.updateNode(UPDATE);
    } catch (OperationTimeoutException _) {
      log.info("The tags of {} have not spread yet", name());
    } catch (NodeMetadataException e) {
      delegate.tags(before);
      throw new RefusedException(HttpStatus.BAD_REQUEST, String.valueOf(e.getMessage()));
    }
  }
}
