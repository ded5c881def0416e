package io.memberlist.internal.table;

import io.memberlist.Config;
import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.ProtocolMismatchException;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.PushNodeState;
import io.memberlist.internal.wire.RemoteState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates and inspects the state received in a push/pull. Any thread may call these methods. */
public final class PushPullChecks {

  private static final int FIRST_VERSION_WITH_PORT = 2;
  private static final NodeState[] STATES = NodeState.values();

  private PushPullChecks() {}

  /** Fills in missing ports, and drops alive records whose address is unusable. */
  public static RemoteState sanitize(RemoteState remote, Config config) {
    int version = config.protocolVersion();
    int port = config.bindPort();
    List<PushNodeState> usable = new ArrayList<>(remote.nodes().size());
    for (PushNodeState node : remote.nodes()) {
      if (state(node) != NodeState.ALIVE || node.address().usable()) {
        NodeAddress address = withPort(node.address(), version, port);
        usable.add(
            new PushNodeState(
                node.name(),
                address,
                node.meta(),
                node.incarnation(),
                node.state(),
                node.versions()));
      }
    }
    return new RemoteState(remote.join(), usable, remote.userState());
  }

  /**
   * Substitutes the local bind port if the address has none, or the protocol version has no ports.
   */
  public static NodeAddress withPort(NodeAddress address, int ownProtocolVersion, int bindPort) {
    boolean missing = ownProtocolVersion < FIRST_VERSION_WITH_PORT || address.port() == 0;
    return missing ? address.withPort(bindPort) : address;
  }

  /** Returns the state of a received record, or null if its number is unknown. */
  public static @Nullable NodeState state(PushNodeState node) {
    boolean known = node.state() >= 0 && node.state() < STATES.length;
    return known ? STATES[(int) node.state()] : null;
  }

  /**
   * Checks that every local and remote node speaks a version that all alive nodes understand.
   *
   * @return the first mismatch, or null if there is none
   */
  public static @Nullable ProtocolMismatchException verifyVersions(
      MembershipView view, RemoteState remote) {
    List<PushNodeState> local = view.records();
    VersionRange protocol = new VersionRange(0);
    VersionRange delegate = new VersionRange(3);
    for (PushNodeState node : remote.nodes()) {
      if (state(node) == NodeState.ALIVE && node.versions().length >= 5) {
        protocol.narrow(node.versions());
        delegate.narrow(node.versions());
      }
    }
    for (PushNodeState node : local) {
      if (state(node) == NodeState.ALIVE) {
        protocol.narrow(node.versions());
        delegate.narrow(node.versions());
      }
    }
    var mismatch = findMismatch(remote.nodes(), protocol, delegate);
    return mismatch != null ? mismatch : findMismatch(local, protocol, delegate);
  }

  private static @Nullable ProtocolMismatchException findMismatch(
      List<PushNodeState> nodes, VersionRange protocol, VersionRange delegate) {
    for (PushNodeState node : nodes) {
      if (!protocol.contains(node.versions())) {
        return protocol.mismatch(node, false);
      }
      if (!delegate.contains(node.versions())) {
        return delegate.mismatch(node, true);
      }
    }
    return null;
  }

  /**
   * How a peer's member list relates to the local one.
   *
   * @param knowsOthers false if both lists hold just the same single node, which means that the
   *     local node has reached itself through an address that leads back to it
   * @param membersDiffer whether the lists disagree about who is alive or suspect
   */
  public record StateComparison(boolean knowsOthers, boolean membersDiffer) {}

  public static StateComparison compare(MembershipView view, RemoteState remote) {
    Set<String> theirs = memberNames(remote.nodes());
    Set<String> ours = memberNames(view.records());
    boolean alone = theirs.size() == 1 && theirs.equals(ours);
    return new StateComparison(!alone, !theirs.equals(ours));
  }

  private static Set<String> memberNames(List<PushNodeState> nodes) {
    Set<String> names = new HashSet<>();
    for (PushNodeState node : nodes) {
      NodeState state = state(node);
      if (state != null && !state.deadOrLeft()) {
        names.add(node.name());
      }
    }
    return names;
  }

  /** Converts the remote records for the merge delegate, skipping those with an unknown state. */
  public static List<Node> toNodes(RemoteState remote, Instant now) {
    List<Node> nodes = new ArrayList<>(remote.nodes().size());
    for (PushNodeState node : remote.nodes()) {
      NodeState state = state(node);
      if (state != null) {
        NodeInfo info = new NodeInfo(node.name(), node.address(), node.meta(), node.versions());
        nodes.add(info.toNode(state, node.incarnation(), now, null));
      }
    }
    return nodes;
  }

  /**
   * The intersection of the version ranges of several nodes. A version vector holds minimum,
   * maximum and current version twice: for the protocol at offset 0, for the delegate at offset 3.
   */
  private static final class VersionRange {
    private final int offset;
    private int min;
    private int max = 255;

    VersionRange(int offset) {
      this.offset = offset;
    }

    void narrow(byte[] versions) {
      min = Math.max(min, versions[offset] & 255);
      max = Math.min(max, versions[offset + 1] & 255);
    }

    boolean contains(byte[] versions) {
      return min <= current(versions) && current(versions) <= max;
    }

    ProtocolMismatchException mismatch(PushNodeState node, boolean delegate) {
      return new ProtocolMismatchException(
          node.name(), delegate, current(node.versions()), min, max);
    }

    private int current(byte[] versions) {
      return versions.length < NodeInfo.VERSIONS_LENGTH ? 0 : versions[offset + 2] & 255;
    }
  }
}
