/**
 * Standalone measurements of the simulator's speed, the protocol improvements, failure detection
 * settings and broadcasts under packet loss.
 *
 * <p>Start at {@link io.memberlist.research.measure.Speed}.
 */
@NullMarked
package io.memberlist.research.measure;

import org.jspecify.annotations.NullMarked;
