package io.memberlist.internal.table;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.NodeAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a node announces of itself, apart from its incarnation: immutable, shared between tables.
 *
 * @param name of the node
 * @param address as announced
 * @param meta null if absent
 * @param versions 6 bytes, or none if the node announced none
 */
public record NodeInfo(String name, NodeAddress address, byte @Nullable [] meta, byte[] versions) {

  public static final int VERSIONS_LENGTH = 6;

  private static final byte[] NO_VERSIONS = new byte[0];
  private static final byte[] NO_META = new byte[0];

  /** What an alive message says; a version vector that is too short counts as none. */
  public static NodeInfo of(Alive message) {
    return new NodeInfo(
        message.node(),
        message.address(),
        message.meta(),
        versions(message.versions(), NO_VERSIONS));
  }

  /** Whether an alive message says nothing else, apart from versions that it may leave out. */
  public boolean matches(Alive message) {
    return address.equals(message.address())
        && Arrays.equals(meta, message.meta())
        && Arrays.equals(versions, versions(message.versions(), versions));
  }

  /** What is known after an alive message; what stays the same is kept, so that it stays shared. */
  public NodeInfo updated(Alive message) {
    var newVersions = versions(message.versions(), versions);
    return new NodeInfo(
        name,
        address.equals(message.address()) ? address : message.address(),
        message.meta(),
        Arrays.equals(versions, newVersions) ? versions : newVersions);
  }

  private static byte[] versions(byte[] announced, byte[] otherwise) {
    if (announced.length < VERSIONS_LENGTH) {
      return otherwise;
    }
    return announced.length == VERSIONS_LENGTH
        ? announced
        : Arrays.copyOf(announced, VERSIONS_LENGTH);
  }

  /** Whether the application would see the same: absent and empty metadata are equal. */
  public boolean sameMeta(byte @Nullable [] other) {
    return Arrays.equals(meta == null ? NO_META : meta, other == null ? NO_META : other);
  }

  /** The announcement with an incarnation. */
  public Alive toAlive(int incarnation) {
    return new Alive(incarnation, name, address, meta, versions);
  }

  /** The public record. */
  public Node toNode(
      NodeState state, int incarnation, Instant stateChange, @Nullable Duration lastRtt) {
    return new Node(
        name,
        address.ip(),
        address.port(),
        meta == null ? NO_META : meta,
        state,
        Integer.toUnsignedLong(incarnation),
        stateChange,
        publicVersions(versions),
        lastRtt);
  }

  /** Versions as applications see them: all 0 if there are fewer than 6 bytes. */
  static Node.Versions publicVersions(byte[] versions) {
    return versions.length < VERSIONS_LENGTH
        ? Node.Versions.NONE
        : new Node.Versions(
            versions[0] & 255,
            versions[1] & 255,
            versions[2] & 255,
            versions[3] & 255,
            versions[4] & 255,
            versions[5] & 255);
  }

  /** Highest protocol version that it understands; 0 if that is unknown. */
  public int pMax() {
    return versions.length < VERSIONS_LENGTH ? 0 : versions[1] & 255;
  }

  public boolean answersStreamPings() {
    return pMax() >= 3;
  }

  public boolean sendsNacks() {
    return pMax() >= 4;
  }

  public boolean readsCrc() {
    return pMax() >= 5;
  }
}
