/**
 * The experiments E1 to E9, several of which repeat measurements from the SWIM, Lifeguard and Rapid
 * papers with this library.
 *
 * <p>Start at {@link io.memberlist.research.experiment.paper.Papers}. In most experiments, all
 * members know each other from the start, measurements begin after five seconds, and nodes use the
 * LAN preset without compression. The common measures are:
 *
 * <ul>
 *   <li>{@code t_probe}, {@code t_suspect}: the time from a failure until the first failed probe
 *       begins, and until the first suspicion
 *   <li>{@code t_dead_first}, {@code t_dead_all}: the time until the first and the last running
 *       node declare the member dead
 *   <li>{@code t_50} … {@code t_100}: the time until that percentage of members has a rumour (a
 *       gossip message)
 *   <li>{@code FP} (false positives): how often any node declared a healthy member dead; {@code
 *       FP−} counts only declarations by healthy nodes
 *   <li>{@code msgs}, {@code bytes}: the packets and bytes that a member sends per second, without
 *       headers (E4 reports totals instead)
 *   <li>{@code stream_bytes}: the TCP payload that a member sends and receives per second
 *   <li>flaps: the rejoin events per impaired member and observing node
 * </ul>
 */
@NullMarked
package io.memberlist.research.experiment.paper;

import org.jspecify.annotations.NullMarked;
