/**
 * Defines the node, from the parts in the packages below this one. Start at {@code
 * MemberlistNodeConfiguration}.
 *
 * <p>{@code Confinement} and {@code Exposure} keep a node without a key on its machine, {@code
 * OwnWiringWarnings} reports what an application's own node ignores, and {@code ObservedMemberlist}
 * observes the node's operations.
 */
@NullMarked
package io.memberlist.spring.internal.node;

import org.jspecify.annotations.NullMarked;
