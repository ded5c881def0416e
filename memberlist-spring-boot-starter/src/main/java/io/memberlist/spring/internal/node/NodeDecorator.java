package io.memberlist.spring.internal.node;

import io.memberlist.Memberlist;

/**
 * Decorates the auto-configured node. Beans of this type are applied in order. It is no {@code
 * UnaryOperator}, whose beans Spring Cloud Stream would mistake for the application's functions.
 */
@FunctionalInterface
public interface NodeDecorator {

  /** Returns the node to use instead. */
  Memberlist apply(Memberlist node);
}
