package io.memberlist.spring.autoconfigure;

import io.memberlist.Internal;
import io.memberlist.Memberlist;
import io.memberlist.spring.internal.delegate.Decorator;

/**
 * Decorates the auto-configured node. Beans of this type are applied in order.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface NodeDecorator extends Decorator<Memberlist> {}
