/**
 * A complete node except for threads and sockets: packets, both sides of streams, push/pull, joins,
 * calls to delegates, and the implementation of {@code Memberlist}.
 *
 * <p>Start reading at {@link io.memberlist.internal.node.LocalNode}. {@link
 * io.memberlist.internal.node.NodeRuntime} is what it needs from its environment. This package may
 * depend on every other except {@code driver}.
 */
@NullMarked
package io.memberlist.internal.node;

import org.jspecify.annotations.NullMarked;
