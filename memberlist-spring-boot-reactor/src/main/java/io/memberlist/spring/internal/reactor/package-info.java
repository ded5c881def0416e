/**
 * Reactor hooks that let {@code ClusterEventPublisher} find the current reactive transaction. They
 * are deprecated and get no further fixes. They remain for applications that predate {@code
 * ReactiveClusterEventPublisher}.
 */
@NullMarked
package io.memberlist.spring.internal.reactor;

import org.jspecify.annotations.NullMarked;
