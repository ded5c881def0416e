package io.memberlist.spring.internal.config;

import io.memberlist.Config;
import io.memberlist.Memberlist;

/** Lets features start in a test that has replaced the node with a mock. */
public final class MockedNodes {

  private MockedNodes() {}

  /** Recognizes a mock by its lack of a configuration. */
  public static boolean isMock(Memberlist node) {
    return node.config() == null;
  }

  /** Returns the node or, since a mock has no channels, a node that never starts in its place. */
  public static Memberlist orStandIn(Memberlist node) {
    return isMock(node) ? Memberlist.of(Config.lan().name("mock").build()) : node;
  }
}
