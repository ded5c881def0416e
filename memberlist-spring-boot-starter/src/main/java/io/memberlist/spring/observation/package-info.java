/**
 * Observations of join attempts, leaves and reliable sends. Probes and gossip are not observed,
 * because they run at a constant, high rate.
 *
 * <p>{@link io.memberlist.spring.observation.MemberlistObservation} lists their names and keys. To
 * change those, define a convention bean of {@link
 * io.memberlist.spring.observation.JoinObservation}, {@link
 * io.memberlist.spring.observation.LeaveObservation} or {@link
 * io.memberlist.spring.observation.SendObservation}.
 */
@NullMarked
package io.memberlist.spring.observation;

import org.jspecify.annotations.NullMarked;
