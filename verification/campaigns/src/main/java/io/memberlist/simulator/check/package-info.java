/**
 * The invariants that are checked after every step of every node, and the coverage of a run.
 *
 * <p>Start at {@link io.memberlist.simulator.check.Checks}. Each rule is an {@link
 * io.memberlist.simulator.check.Invariant} over two snapshots of one node, so a test can construct
 * a violation and show that the rule detects it.
 */
@NullMarked
package io.memberlist.simulator.check;

import org.jspecify.annotations.NullMarked;
