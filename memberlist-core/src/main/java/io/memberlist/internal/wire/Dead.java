package io.memberlist.internal.wire;

/**
 * {@code node} is dead, or has left if it says so itself.
 *
 * @param incarnation u32
 * @param node the dead one
 * @param from accuser; equal to {@code node} for a goodbye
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
