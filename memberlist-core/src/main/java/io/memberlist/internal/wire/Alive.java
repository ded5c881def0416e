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

  static final BodySchema SCHEMA =
      BodySchema.of(
          "u32 Incarnation", "text Node", "bytes Addr", "u16 Port", "bytes Meta", "bytes Vsn");

  Alive(FieldValues values) {
    this(values.u32(0), values.text(1), values.address(2), values.bytes(4), values.bytesOrEmpty(5));
  }

  /** The same announcement with another address. */
  public Alive withAddress(NodeAddress other) {
    return other == address ? this : new Alive(incarnation, node, other, meta, versions);
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, incarnation).set(1, node).set(2, address).set(4, meta).setOrNil(5, versions);
  }
}
