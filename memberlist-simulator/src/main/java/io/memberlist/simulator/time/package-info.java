/**
 * Virtual time: the clock with its event queue, the nodes' drifting clocks, and seeded randomness.
 *
 * <p>Start at {@link io.memberlist.simulator.time.SimClock}. This package uses no other package of
 * the simulator.
 */
@NullMarked
package io.memberlist.simulator.time;

import org.jspecify.annotations.NullMarked;
