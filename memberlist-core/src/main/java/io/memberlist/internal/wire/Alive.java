package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * A node announces itself.
 *
 * @param incarnation u32
 * @param node name
 * @param address as announced; the bytes may have any length in what was received
 * @param meta null if absent, which is kept apart from empty on the wire
 * @param versions version vector as received, usually 6 bytes, may be shorter or empty
 */
public record Alive(
    int incarnation, String node, NodeAddress address, byte @Nullable [] meta, byte[] versions)
    implements Message {

  static final Body BODY =
      Body.of("u32 Incarnation", "text Node", "bytes Addr", "u16 Port", "bytes Meta", "bytes Vsn");

  Alive(RecordValues read) {
    this(read.u32(0), read.text(1), read.address(2), read.bytes(4), read.bytesOrEmpty(5));
  }

  /** The same announcement with another address. */
  public Alive withAddress(NodeAddress other) {
    return other == address ? this : new Alive(incarnation, node, other, meta, versions);
  }

  @Override
  public void fill(RecordValues values) {
    values.setU32(0, incarnation).set(1, node).set(2, address).set(4, meta).setOrNil(5, versions);
  }
}
