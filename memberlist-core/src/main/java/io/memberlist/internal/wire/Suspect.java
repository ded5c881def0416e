package io.memberlist.internal.wire;

/**
 * Somebody could not reach {@code node}.
 *
 * @param incarnation u32 the accusation refers to; older than the table's is ignored
 * @param node accused
 * @param from accuser; each one counts once
 */
public record Suspect(int incarnation, String node, String from) implements Message {
  static final BodySchema SCHEMA = BodySchema.of("u32 Incarnation", "text Node", "text From");

  Suspect(FieldValues values) {
    this(values.u32(0), values.text(1), values.text(2));
  }

  @Override
  public void fill(FieldValues values) {
    values.setU32(0, incarnation).set(1, node).set(2, from);
  }
}
