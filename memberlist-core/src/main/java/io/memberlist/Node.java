package io.memberlist;

import io.memberlist.internal.net.IpAddress;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a node, safe to keep and to share.
 *
 * <p>Equality is based on all fields except the round-trip time, so two snapshots of one member
 * differ as soon as its state or metadata has changed. The snapshot of a member that has left does
 * not remove the one of its join from a {@code Set<Node>}. To keep something for each member, use a
 * map by {@link #name()}.
 */
public final class Node implements Serializable {
  private static final long serialVersionUID = 1L;

  private final String name;
  private final byte[] addressBytes;
  private final int port;
  private final byte[] meta;
  private final NodeState state;
  private final long incarnation;
  private final Instant stateChange;
  private final Versions versions;
  private final @Nullable Duration lastRtt;

  /** Decoded on first use. It is transient so that serializers which read fields leave it out. */
  private transient volatile @Nullable Map<String, String> tags;

  /**
   * Creates a snapshot; arrays are copied.
   *
   * @param name unique in the cluster
   * @param addressBytes as received: 4 or 16 bytes
   * @param port 0..65535
   * @param meta application metadata, empty if none
   * @param state the state as seen by the local node
   * @param incarnation 0..4294967295
   * @param stateChange when {@code state} last changed
   * @param versions protocol versions announced
   * @param lastRtt round-trip time of the last direct ping answered, null if there was none
   */
  public Node(
      String name,
      byte[] addressBytes,
      int port,
      byte[] meta,
      NodeState state,
      long incarnation,
      Instant stateChange,
      Versions versions,
      @Nullable Duration lastRtt) {
    this.name = name;
    this.addressBytes = addressBytes.clone();
    this.port = port;
    this.meta = meta.clone();
    this.state = state;
    this.incarnation = incarnation;
    this.stateChange = stateChange;
    this.versions = versions;
    this.lastRtt = lastRtt;
  }

  /** Returns the node name, which is unique in the cluster. */
  public String name() {
    return name;
  }

  /** Returns the advertised address. An IPv4-mapped address is returned as IPv4. */
  public InetSocketAddress address() {
    try {
      return new InetSocketAddress(InetAddress.getByAddress(addressBytes), port);
    } catch (UnknownHostException e) {
      throw new IllegalStateException(
          "address of node \"" + name + "\" has " + addressBytes.length + " bytes", e);
    }
  }

  /** Returns the address as {@code host:port}, with IPv6 hosts in brackets. */
  public String addressText() {
    return IpAddress.text(address().getAddress(), port);
  }

  /** Returns the IP address; IPv6 is compressed and has no brackets, as in {@code 2001:db8::5}. */
  public String host() {
    return IpAddress.text(address().getAddress());
  }

  /** Returns a copy of the 4 or 16 address bytes, exactly as the node announced them. */
  public byte[] addressBytes() {
    return addressBytes.clone();
  }

  /** Returns the port for packets and streams. */
  public int port() {
    return port;
  }

  /** Returns a copy of the application metadata, which is empty if there is none. */
  public byte[] meta() {
    return meta.clone();
  }

  /**
   * Returns the metadata decoded as Serf tags, sorted by name, or an empty map if the metadata is
   * not a tag map.
   */
  public Map<String, String> tags() {
    var decoded = tags;
    if (decoded == null) {
      decoded = Tags.isTagMap(meta) ? Tags.decode(meta) : Map.of();
      tags = decoded;
    }
    return decoded;
  }

  /** Returns the node's state as seen by the local node when the snapshot was taken. */
  public NodeState state() {
    return state;
  }

  /** Returns the counter that the node raises whenever it re-announces itself, 0..4294967295. */
  public long incarnation() {
    return incarnation;
  }

  /** Returns when {@link #state()} last changed, by this machine's clock. */
  public Instant stateChange() {
    return stateChange;
  }

  /** Returns the protocol versions the node announced; all 0 if it announced none. */
  public Versions versions() {
    return versions;
  }

  /** Returns the round-trip time of the last direct ping answered, or null if there was none. */
  public @Nullable Duration lastRtt() {
    return lastRtt;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Node that
        && name.equals(that.name)
        && Arrays.equals(addressBytes, that.addressBytes)
        && port == that.port
        && Arrays.equals(meta, that.meta)
        && state == that.state
        && incarnation == that.incarnation
        && stateChange.equals(that.stateChange)
        && versions.equals(that.versions);
  }

  @Override
  public int hashCode() {
    return Objects.hash(name, port, state, incarnation);
  }

  @Override
  public String toString() {
    return name + " " + state + " inc " + incarnation;
  }

  /**
   * The versions of the membership and application protocols that a node supports and uses.
   *
   * @param min lowest protocol version understood
   * @param max highest protocol version understood
   * @param current protocol version spoken
   * @param delegateMin lowest application protocol version understood
   * @param delegateMax highest application protocol version understood
   * @param delegateCurrent application protocol version spoken
   */
  public record Versions(
      int min, int max, int current, int delegateMin, int delegateMax, int delegateCurrent)
      implements Serializable {
    /** The value for a node that announced no versions. */
    public static final Versions NONE = new Versions(0, 0, 0, 0, 0, 0);
  }
}
