/**
 * A complete member without threads and sockets: joins and rejoin, both sides of streams,
 * push/pull, what is asked of the application and told to it, and the {@code Memberlist} that it
 * holds.
 *
 * <p>Start at {@link io.memberlist.internal.node.LocalNode}; {@link
 * io.memberlist.internal.node.NodeRuntime} is what it needs to live. May use everything but {@code
 * driver}.
 */
@NullMarked
package io.memberlist.internal.node;

import org.jspecify.annotations.NullMarked;
