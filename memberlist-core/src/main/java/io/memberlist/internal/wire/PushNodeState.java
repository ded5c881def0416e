package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * One node's record in a push/pull.
 *
 * @param address the announced address; a received one may have any length
 * @param meta the metadata, or null if absent
 * @param incarnation the node's incarnation, unsigned
 * @param state the ordinal of a {@code NodeState}; a merge ignores records with any other value
 * @param versions the version vector as received, usually 6 bytes
 */
public record PushNodeState(
    String name,
    NodeAddress address,
    byte @Nullable [] meta,
    int incarnation,
    long state,
    byte[] versions) {

  public static final BodySchema SCHEMA =
      BodySchema.of(
          "text Name",
          "bytes Addr",
          "u16 Port",
          "bytes Meta",
          "u32 Incarnation",
          "int State",
          "bytes Vsn");

  public PushNodeState(FieldValues values) {
    this(
        values.text(0),
        values.address(1),
        values.bytes(3),
        values.u32(4),
        values.number(5),
        values.bytesOrEmpty(6));
  }

  FieldValues fill(FieldValues values) {
    return values
        .set(0, name)
        .set(1, address)
        .set(3, meta)
        .setU32(4, incarnation)
        .set(5, state)
        .setOrNil(6, versions);
  }
}
