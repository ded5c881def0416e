package io.memberlist.spring.autoconfigure;

import io.memberlist.Memberlist;
import java.util.function.UnaryOperator;

/** Decorates the auto-configured node. Beans of this type are applied in order. */
@FunctionalInterface
public interface NodeDecorator extends UnaryOperator<Memberlist> {}
