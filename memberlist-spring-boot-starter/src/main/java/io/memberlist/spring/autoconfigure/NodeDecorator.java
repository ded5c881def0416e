package io.memberlist.spring.autoconfigure;

import io.memberlist.Internal;
import io.memberlist.Memberlist;
import java.util.function.UnaryOperator;

/**
 * Decorates the auto-configured node. Beans of this type are applied in order.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface NodeDecorator extends UnaryOperator<Memberlist> {}
