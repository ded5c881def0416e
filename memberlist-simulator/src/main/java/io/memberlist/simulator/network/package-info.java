/**
 * The virtual network: packets and streams between endpoints, with the faults of real networks.
 *
 * <p>Start at {@link io.memberlist.simulator.network.SimNetwork}. This package uses {@code time}
 * and knows nothing of nodes.
 */
@NullMarked
package io.memberlist.simulator.network;

import org.jspecify.annotations.NullMarked;
