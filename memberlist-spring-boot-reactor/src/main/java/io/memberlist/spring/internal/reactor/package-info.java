/**
 * The hooks in Reactor with which {@code ClusterEventPublisher} finds a reactive transaction. They
 * are frozen and deprecated: they remain for applications that were written before {@code
 * ReactiveClusterEventPublisher}, and nothing further is mended in them.
 */
@NullMarked
package io.memberlist.spring.internal.reactor;

import org.jspecify.annotations.NullMarked;
