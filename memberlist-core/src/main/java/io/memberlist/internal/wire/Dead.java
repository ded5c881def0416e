package io.memberlist.internal.wire;

/**
 * {@code node} is dead, or has left if it says so itself.
 *
 * @param incarnation u32
 * @param node the dead one
 * @param from accuser; equal to {@code node} for a goodbye
 */
public record Dead(int incarnation, String node, String from) implements Message {
  static final Body BODY = Body.of("u32 Incarnation", "text Node", "text From");

  Dead(RecordValues read) {
    this(read.u32(0), read.text(1), read.text(2));
  }

  @Override
  public void fill(RecordValues values) {
    values.setU32(0, incarnation).set(1, node).set(2, from);
  }
}
