/**
 * Joining a cluster whose seeds may be down or gone: {@link io.memberlist.join.RetryingJoin} tries
 * until the node has joined, and {@link io.memberlist.join.PeersFile} remembers the members across
 * restarts. The Spring Boot starter sets up both from its properties.
 *
 * <p>A {@link io.memberlist.join.Backoff} sets the pauses between attempts, and a {@link
 * io.memberlist.join.JoinFailure} describes an attempt that failed.
 */
@NullMarked
package io.memberlist.join;

import org.jspecify.annotations.NullMarked;
