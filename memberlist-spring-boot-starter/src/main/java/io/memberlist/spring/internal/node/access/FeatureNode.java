package io.memberlist.spring.internal.node.access;

import io.memberlist.Memberlist;
import io.memberlist.spring.internal.config.MockedNodes;

/**
 * The node that the features use: the application's, or a real one that never starts if a test has
 * replaced that with a mock. This is decided once, at startup, so it does not change when the test
 * stubs its mock.
 */
public final class FeatureNode {

  public static final String BEAN_NAME = "memberlistFeatureNode";

  // Transient, so that a JSON mapper that reads fields does not reach the encryption keys.
  private final transient Memberlist node;
  private final boolean standIn;

  public FeatureNode(Memberlist memberlist) {
    standIn = MockedNodes.isMock(memberlist);
    node = MockedNodes.orStandIn(memberlist);
  }

  /** Returns whether the node stands in for a mock, and so never starts. */
  public boolean isStandIn() {
    return standIn;
  }

  public Memberlist node() {
    return node;
  }
}
