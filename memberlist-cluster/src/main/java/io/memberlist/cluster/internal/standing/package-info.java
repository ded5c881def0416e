/**
 * Whether an instance may trust its member list: it has not been paused, the others know it, and it
 * is in touch with enough of them. Start at {@link
 * io.memberlist.cluster.internal.standing.QuorumGuard}.
 */
@NullMarked
package io.memberlist.cluster.internal.standing;

import org.jspecify.annotations.NullMarked;
