package io.memberlist.internal.table;

import io.memberlist.Node;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The members of a view. Every probe yields a new view that usually differs only in a round-trip
 * time, which the equality of nodes ignores. Two such lists compare as equal without creating their
 * nodes, so a caller can ask on every request whether anything has changed.
 */
final class MemberSnapshot extends AbstractList<Node> implements RandomAccess {

  private final Object membershipToken;
  private final Supplier<List<Node>> source;
  private volatile @Nullable List<Node> nodes;

  /** Lists with the same edition must have equal nodes in the same order. */
  MemberSnapshot(Object membershipToken, Supplier<List<Node>> source) {
    this.membershipToken = membershipToken;
    this.source = source;
  }

  private List<Node> nodes() {
    var list = nodes;
    if (list == null) {
      list = source.get();
      nodes = list;
    }
    return list;
  }

  @Override
  public Node get(int index) {
    return nodes().get(index);
  }

  @Override
  public int size() {
    return nodes().size();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return (other instanceof MemberSnapshot that && membershipToken == that.membershipToken)
        || super.equals(other);
  }

  @Override
  public int hashCode() {
    return nodes().hashCode();
  }
}
