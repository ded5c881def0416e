package io.memberlist.spring.internal.node.access;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.spring.internal.config.MockedNodes;
import java.util.Optional;
import org.springframework.beans.factory.BeanFactory;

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
    node = standIn ? Memberlist.of(Config.lan().name("mock").build()) : memberlist;
  }

  /** Returns the node for a feature that has nothing to do unless a node can start. */
  public static Optional<Memberlist> startableIn(BeanFactory beans) {
    return Optional.ofNullable(beans.getBeanProvider(Memberlist.class).getIfUnique())
        .filter(node -> !MockedNodes.isMock(node));
  }

  public Optional<Memberlist> startable() {
    return standIn ? Optional.empty() : Optional.of(node);
  }

  /** Returns the node for a feature whose calls must work in any case. */
  public Memberlist node() {
    return node;
  }
}
