/**
 * Observations of join attempts, leaves and reliable sends. Probes and gossip are not observed,
 * because they run at a constant, high rate.
 *
 * <p>Start at {@link io.memberlist.spring.observation.ObservedMemberlist}.
 */
@NullMarked
package io.memberlist.spring.observation;

import org.jspecify.annotations.NullMarked;
