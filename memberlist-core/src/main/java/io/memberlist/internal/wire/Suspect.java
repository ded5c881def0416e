package io.memberlist.internal.wire;

/**
 * Reports that a member failed to probe a node.
 *
 * @param incarnation the suspected incarnation, unsigned; one older than the table's is ignored
 * @param node the suspect's name
 * @param from the member that suspects it; each member confirms a suspicion at most once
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
