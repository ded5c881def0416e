package io.memberlist.internal.wire;

import org.jspecify.annotations.Nullable;

/**
 * Asks a member to ping a target on the sender's behalf: SWIM's ping-req.
 *
 * @param seqNo the requester's sequence number, unsigned, used in the relayed ack and the nack
 * @param target the address to ping; its port is 0 if the request had none
 * @param node the target's name
 * @param nack whether the requester wants a nack if the target does not answer
 * @param source the requester's address, or null if absent
 * @param sourceNode the requester's name, or empty if absent
 */
public record IndirectPing(
    int seqNo,
    NodeAddress target,
    String node,
    boolean nack,
    @Nullable NodeAddress source,
    String sourceNode)
    implements Message {
  static final BodySchema SCHEMA =
      BodySchema.of(
          "u32 SeqNo",
          "bytes Target",
          "u16 Port",
          "text Node",
          "bool Nack",
          "bytes? SourceAddr",
          "u16? SourcePort",
          "text? SourceNode");

  IndirectPing(FieldValues values) {
    this(
        values.u32(0),
        values.address(1),
        values.text(3),
        values.flag(4),
        values.addressOrNull(5),
        values.text(7));
  }

  @Override
  public void fill(FieldValues values) {
    values
        .setU32(0, seqNo)
        .set(1, target)
        .set(3, node)
        .set(4, nack ? 1 : 0)
        .set(5, source)
        .set(7, sourceNode);
  }
}
