/**
 * What the papers on SWIM, Lifeguard and Rapid measured, repeated with this library: the
 * experiments E1 to E9, with their grids, gates and published values.
 *
 * <p>Start at {@link io.memberlist.research.experiment.paper.Papers}. Unless an experiment says
 * otherwise, all members begin with knowing one another, five seconds pass before anything is
 * measured, and the settings are the LAN preset without compression.
 *
 * <ul>
 *   <li>{@code t_probe}, {@code t_suspect}: from the failure until the first failed probe begins,
 *       and until the first member suspects the failed one
 *   <li>{@code t_dead_first}, {@code t_dead_all}: until the first, and the last running member
 *       declares it dead
 *   <li>{@code t_50} … {@code t_100}: until that many percent of the members hold a rumour
 *   <li>{@code FP}: deaths of members that neither crashed nor left nor were disturbed, counted at
 *       every member; {@code FP-} at members that were not disturbed themselves
 *   <li>{@code msgs}, {@code bytes}, {@code stream_bytes}: sent by a member each second, a packet
 *       with several messages being one, without headers of UDP and TCP
 *   <li>flaps: how often a disturbed member came back to life
 * </ul>
 */
@NullMarked
package io.memberlist.research.experiment.paper;

import org.jspecify.annotations.NullMarked;
