package io.memberlist.test.assertions;

import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.Arrays;
import org.assertj.core.api.AbstractAssert;

/** Assertions for a snapshot of a member. */
public final class NodeAssert extends AbstractAssert<NodeAssert, Node> {

  NodeAssert(Node actual) {
    super(actual, NodeAssert.class);
  }

  /** Verifies the name. */
  public NodeAssert hasName(String name) {
    return has("name", name, name.equals(present().name()), present().name());
  }

  /** Verifies the state. */
  public NodeAssert hasState(NodeState state) {
    return has("state", state, present().state() == state, present().state());
  }

  /** Verifies that the state is {@link NodeState#ALIVE}. */
  public NodeAssert isAlive() {
    return hasState(NodeState.ALIVE);
  }

  /** Verifies that the state is {@link NodeState#SUSPECT}. */
  public NodeAssert isSuspect() {
    return hasState(NodeState.SUSPECT);
  }

  /** Verifies that the state is {@link NodeState#DEAD}. */
  public NodeAssert isDead() {
    return hasState(NodeState.DEAD);
  }

  /** Verifies that the state is {@link NodeState#LEFT}. */
  public NodeAssert hasLeft() {
    return hasState(NodeState.LEFT);
  }

  /** Verifies the incarnation number, which the node raises whenever it re-announces itself. */
  public NodeAssert hasIncarnation(long incarnation) {
    return has(
        "incarnation",
        incarnation,
        present().incarnation() == incarnation,
        present().incarnation());
  }

  /** Verifies one of the tags in the metadata. */
  public NodeAssert hasTag(String name, String value) {
    var tags = present().tags();
    return has("tag " + name, value, value.equals(tags.get(name)), tags);
  }

  /** Verifies the metadata, byte for byte. */
  public NodeAssert hasMeta(byte[] meta) {
    return has(
        "metadata",
        Arrays.toString(meta),
        Arrays.equals(meta, present().meta()),
        Arrays.toString(present().meta()));
  }

  private Node present() {
    isNotNull();
    return actual;
  }

  private NodeAssert has(String what, Object expected, boolean holds, Object found) {
    if (!holds) {
      throw failure("Expecting %s of %s to be %s, but it is %s", what, actual, expected, found);
    }
    return this;
  }
}
