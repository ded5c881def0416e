package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * Announces that a node is alive.
 *
 * @param incarnation the node's incarnation, unsigned
 * @param node the node's name
 * @param address the announced address; a received one may have any length
 * @param meta the metadata, or null if absent, which the wire distinguishes from empty
 * @param versions the version vector as received: usually 6 bytes, but possibly fewer or none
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

  public Alive withAddress(NodeAddress other) {
    return other == address ? this : new Alive(incarnation, node, other, meta, versions);
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, incarnation).set(1, node).set(2, address).set(4, meta).setOrNil(5, versions);
  }
}
