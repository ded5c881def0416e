package io.memberlist.internal.table;

import io.memberlist.Node;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The member list of a {@link MembershipView}, built on first access.
 *
 * <p>Every probe yields a new view that usually differs only in a round-trip time, which {@link
 * Node#equals} ignores. Two such lists share a token and compare as equal without creating their
 * nodes, so a caller can afford to check for changes on every request.
 */
final class MemberSnapshot extends AbstractList<Node> implements RandomAccess {

  private final Object membershipToken;
  private final Supplier<List<Node>> source;
  private volatile @Nullable List<Node> nodes;

  /** Lists with the same token must have equal nodes in the same order. */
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
