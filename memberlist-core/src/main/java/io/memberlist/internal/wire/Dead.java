package io.memberlist.internal.wire;

/**
 * Declares that a node is dead or has left.
 *
 * @param incarnation the node's incarnation, unsigned
 * @param node the name of the dead node
 * @param from the member that declared it dead; equal to {@code node} for a graceful leave
 */
public record Dead(int incarnation, String node, String from) implements Message {
  static final BodySchema SCHEMA = BodySchema.of("u32 Incarnation", "text Node", "text From");

  Dead(FieldValues values) {
    this(values.u32(0), values.text(1), values.text(2));
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, incarnation).set(1, node).set(2, from);
  }
}
