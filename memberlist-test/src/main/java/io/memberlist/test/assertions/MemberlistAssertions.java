package io.memberlist.test.assertions;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.test.Cluster;
import io.memberlist.test.ClusterNode;
import io.memberlist.test.EventHistory;

/**
 * Entry point, to be imported statically alongside AssertJ's own {@code assertThat}.
 *
 * <pre>{@code
 * assertThat(cluster).hasConverged().sees("node-3", NodeState.DEAD);
 * assertThat(cluster.node(1).events().about("node-3")).hasKinds(JOINED, SUSPECTED, FAILED);
 * }</pre>
 */
public final class MemberlistAssertions {

  private MemberlistAssertions() {}

  /** Begins an assertion about a whole cluster. */
  public static ClusterAssert assertThat(Cluster actual) {
    return new ClusterAssert(actual);
  }

  /** Begins an assertion about what one node sees. */
  public static MemberlistAssert assertThat(ClusterNode actual) {
    return new MemberlistAssert(actual.memberlist());
  }

  /** Begins an assertion about what one node sees. */
  public static MemberlistAssert assertThat(Memberlist actual) {
    return new MemberlistAssert(actual);
  }

  /** Begins an assertion about a snapshot of a member. */
  public static NodeAssert assertThat(Node actual) {
    return new NodeAssert(actual);
  }

  /** Begins an assertion about recorded membership events. */
  public static EventHistoryAssert assertThat(EventHistory actual) {
    return new EventHistoryAssert(actual);
  }
}
