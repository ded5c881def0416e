package io.memberlist.internal.wire;

/**
 * Somebody could not reach {@code node}.
 *
 * @param incarnation u32 the accusation refers to; older than the table's is ignored
 * @param node accused
 * @param from accuser; each one counts once
 */
public record Suspect(int incarnation, String node, String from) implements Message {
  static final Body BODY = Body.of("u32 Incarnation", "text Node", "text From");

  Suspect(RecordValues read) {
    this(read.u32(0), read.text(1), read.text(2));
  }

  @Override
  public void fill(RecordValues values) {
    values.setU32(0, incarnation).set(1, node).set(2, from);
  }
}
