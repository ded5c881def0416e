package io.memberlist.spring.internal.config;

import io.memberlist.Config;
import io.memberlist.Memberlist;

/** Lets features start in a test that has replaced the node with a mock. */
public final class MockedNodes {

  private MockedNodes() {}

  /** Returns whether the node is a mock, which is recognised by its null configuration. */
  public static boolean isMock(Memberlist node) {
    return node.config() == null;
  }

  /** Returns the node itself or, for a mock, an unstarted real node, which can open channels. */
  public static Memberlist orStandIn(Memberlist node) {
    return isMock(node) ? Memberlist.of(Config.lan().name("mock").build()) : node;
  }
}
