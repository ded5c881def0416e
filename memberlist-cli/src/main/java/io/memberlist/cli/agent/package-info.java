/**
 * Runs one node, controlled by signals or JSON commands.
 *
 * <p>Start at {@link io.memberlist.cli.agent.AgentCommand}.
 *
 * <p>With {@code --json} the agent takes commands on standard input and prints events, one object
 * per line. The test peer that wraps HashiCorp's library ({@code
 * verification/interop/src/test/go/peer}) has nearly the same options, events and commands, so that
 * one test can drive either; change both together. When standard input ends, the node shuts down
 * without leaving.
 *
 * <h2>Events</h2>
 *
 * <p>{@code {"ev":NAME,"ts":instant,"ms":milliseconds since start, …}}
 *
 * <ul>
 *   <li>{@code ready} has the fields {@code name addr port node pid lib java}. {@code failed} has
 *       {@code error}, and the process then exits with 1. {@code joined} has {@code n} (addresses
 *       reached), and {@code error} on failure
 *   <li>{@code join leave update alive conflict merge pingComplete msg localState mergeState}:
 *       delegate callbacks. {@code leave} has a {@code reason}: {@code left} or {@code failed}
 *   <li>{@code broadcastDone}: a broadcast was sent often enough, or replaced
 *   <li>{@code tx rx streamTx streamRx}: traffic in {@code hex}, with {@code --trace}
 *   <li>{@code log}: {@code line}
 *   <li>{@code reply}: answers a command, with its {@code cmd} and {@code id}, {@code ok}, {@code
 *       error} if it failed, {@code tookMs}, and command-specific fields
 * </ul>
 *
 * <p>A byte array {@code x} is printed as {@code xHex} and {@code xLen}, plus {@code x} if it is
 * printable ASCII. Above 4,096 bytes, it becomes {@code xLen}, {@code xHead} (the first 64 bytes)
 * and {@code xSum} (CRC-32).
 *
 * <h2>Commands</h2>
 *
 * <p>{@code {"cmd":NAME,"id":anything, …}}. A payload is one of {@code msg} (text), {@code hex}, or
 * {@code size}, which generates that many bytes. An invalid command gets an error reply and never
 * ends the agent.
 *
 * <ul>
 *   <li>{@code join} ({@code addrs}), {@code leave}, {@code update} (payload), {@code shutdown},
 *       {@code exit}; {@code leave} and {@code update} take a {@code timeout}
 *   <li>{@code members num local health proto mem msgs}: queries
 *   <li>{@code state ackPayload} (payload), {@code rejectAlive} ({@code name}), {@code rejectMerge}
 *       ({@code msg}): change what the delegates return or reject
 *   <li>{@code broadcast} (payload, {@code name}), {@code sendBestEffort} and {@code sendReliable}
 *       ({@code to}), {@code sendAddress} ({@code addr}), {@code raw} ({@code addr}, sends the
 *       bytes unencoded), {@code ping} ({@code name}); {@code quiet} counts user messages without
 *       printing them
 *   <li>{@code keys}: {@code op} is {@code list}, {@code add}, {@code use} or {@code remove}
 *   <li>{@code set}: {@code GossipVerifyIncoming} or {@code GossipVerifyOutgoing}
 *   <li>{@code drop restore}: {@code side} is {@code udpOut}, {@code udpIn}, {@code tcpOut} or
 *       {@code tcpIn}, and {@code addr} may be {@code *}. {@code delay}: delays outgoing packets by
 *       {@code timeout}. These three need {@code --faults}
 * </ul>
 */
@NullMarked
package io.memberlist.cli.agent;

import org.jspecify.annotations.NullMarked;
