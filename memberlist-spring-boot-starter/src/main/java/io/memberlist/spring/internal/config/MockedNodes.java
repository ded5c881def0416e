package io.memberlist.spring.internal.config;

import io.memberlist.Memberlist;

/**
 * Recognises a node that a test has replaced with a mock. Only the node's own beans ask. Features
 * take their node from {@code FeatureNode}, which has asked once.
 */
public final class MockedNodes {

  private MockedNodes() {}

  /** A real node always has a configuration and a status, and a test rarely stubs both. */
  public static boolean isMock(Memberlist node) {
    return node.config() == null || node.status() == null;
  }
}
