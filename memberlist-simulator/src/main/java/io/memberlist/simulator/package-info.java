/**
 * Runs whole clusters on one thread, in virtual time and on a virtual network, with the same
 * protocol, codec and delegates as in production. A seed determines every random choice.
 *
 * <p>Start at {@link io.memberlist.simulator.SimCluster}.
 *
 * <p>A {@link io.memberlist.simulator.SimClusterBuilder} sets up the cluster and the {@link
 * io.memberlist.simulator.Variant} of the protocol. A run that fails ends with a {@link
 * io.memberlist.simulator.SimulationFailure}.
 */
@NullMarked
package io.memberlist.simulator;

import org.jspecify.annotations.NullMarked;
