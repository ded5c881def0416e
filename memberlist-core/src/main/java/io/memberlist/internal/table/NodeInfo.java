package io.memberlist.internal.table;

import io.memberlist.Node;
import io.memberlist.NodeState;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.TagCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The data that a node announces about itself, except its incarnation. Instances are immutable, so
 * the tables of a simulation can share them.
 *
 * @param address the address exactly as announced
 * @param meta the metadata, or null if absent
 * @param versions the 6-byte version vector, or an empty array if the node announced none
 */
public record NodeInfo(String name, NodeAddress address, byte @Nullable [] meta, byte[] versions) {

  public static final int VERSIONS_LENGTH = 6;

  /** The tag whose value a node draws anew at each start, by which its restart is recognised. */
  public static final String LIFE_TAG = "boot.life";

  private static final byte[] NO_VERSIONS = new byte[0];
  private static final byte[] NO_META = new byte[0];

  /** Extracts the data of an alive message. A version vector that is too short counts as absent. */
  public static NodeInfo of(Alive message) {
    return new NodeInfo(
        message.node(),
        message.address(),
        message.meta(),
        versions(message.versions(), NO_VERSIONS));
  }

  /** Returns whether an alive message repeats this data. Absent versions match any. */
  public boolean matches(Alive message) {
    return address.equals(message.address())
        && Arrays.equals(meta, message.meta())
        && Arrays.equals(versions, versions(message.versions(), versions));
  }

  /** Applies an alive message. Unchanged values keep their identity, so they stay shared. */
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

  /** Compares metadata as the application sees it, where absent and empty are equal. */
  public boolean sameMeta(byte @Nullable [] other) {
    return Arrays.equals(meta == null ? NO_META : meta, other == null ? NO_META : other);
  }

  /** Returns whether this data and the message both name a life, and not the same one. */
  public boolean isOfAnotherLife(Alive message) {
    var known = sameMeta(message.meta()) ? null : life(meta);
    var announced = known == null ? null : life(message.meta());
    return announced != null && !announced.equals(known);
  }

  private static @Nullable String life(byte @Nullable [] meta) {
    return meta != null && TagCodec.isTagMap(meta) ? TagCodec.decode(meta).get(LIFE_TAG) : null;
  }

  public Alive toAlive(int incarnation) {
    return new Alive(incarnation, name, address, meta, versions);
  }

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

  /** Converts a version vector to the public type. A short vector yields all zeros. */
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

  /** Returns the highest protocol version that the node understands, or 0 if unknown. */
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
