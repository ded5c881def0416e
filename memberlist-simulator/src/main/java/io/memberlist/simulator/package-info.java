/**
 * Runs whole clusters on one thread, in virtual time and on a virtual network, with the same
 * protocol, codec and delegates as in production. A seed determines every random choice.
 *
 * <p>Start at {@link io.memberlist.simulator.SimCluster}.
 */
@NullMarked
package io.memberlist.simulator;

import org.jspecify.annotations.NullMarked;
