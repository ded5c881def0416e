/**
 * One node, driven by signals, or by JSON lines.
 *
 * <p>Start at {@link io.memberlist.cli.agent.AgentCommand}.
 *
 * <p>With {@code --json} the agent takes commands on standard input and prints events, one object a
 * line. The peer around HashiCorp's library ({@code verification/interop/src/test/go/peer}) has the
 * same options, events and commands, so that one test can drive either; change both together. When
 * standard input ends, the node shuts down without leaving.
 *
 * <h2>Events</h2>
 *
 * <p>{@code {"ev":NAME,"ts":instant,"ms":since the start, …}}
 *
 * <ul>
 *   <li>{@code ready}: {@code name addr port node pid lib java}. {@code failed}: {@code error},
 *       then the process exits with 1. {@code joined}: {@code n}, and {@code error} if there was
 *       one
 *   <li>{@code join leave update alive conflict merge pingComplete msg localState mergeState}: what
 *       the delegates were told. {@code leave} has the {@code reason}, {@code left} or {@code
 *       failed}
 *   <li>{@code broadcastDone}: a broadcast was sent often enough, or replaced
 *   <li>{@code tx rx streamTx streamRx}: traffic in {@code hex}, with {@code --trace}
 *   <li>{@code log}: {@code line}
 *   <li>{@code reply}: answers a command, with its {@code cmd} and {@code id}, {@code ok}, {@code
 *       error} if it failed, {@code tookMs}, and fields of its own
 * </ul>
 *
 * <p>Bytes called {@code x} are {@code xHex} and {@code xLen}, and {@code x} if they are printable
 * ASCII; above 4,096 bytes {@code xLen}, {@code xHead} (the first 64) and {@code xSum} (CRC-32).
 *
 * <h2>Commands</h2>
 *
 * <p>{@code {"cmd":NAME,"id":anything, …}}. A payload is one of {@code msg} (text), {@code hex}, or
 * {@code size}, which makes up that many bytes. A wrong command is answered and never ends the
 * agent.
 *
 * <ul>
 *   <li>{@code join} ({@code addrs}), {@code leave}, {@code update} (payload), {@code shutdown},
 *       {@code exit}; those that wait take a {@code timeout}
 *   <li>{@code members num local health proto mem msgs}: questions
 *   <li>{@code state ackPayload} (payload), {@code rejectAlive} ({@code name}), {@code rejectMerge}
 *       ({@code msg}): what the delegates say from now on
 *   <li>{@code broadcast} (payload, {@code name}), {@code sendBestEffort} and {@code sendReliable}
 *       ({@code to}), {@code sendAddress} ({@code addr}), {@code raw} ({@code addr}, the bytes as
 *       they are), {@code ping} ({@code name}); {@code quiet} only counts user messages
 *   <li>{@code keys}: {@code op} is {@code list}, {@code add}, {@code use} or {@code remove}
 *   <li>{@code set}: {@code GossipVerifyIncoming} or {@code GossipVerifyOutgoing}
 *   <li>{@code drop restore}: {@code side} is {@code udpOut}, {@code udpIn}, {@code tcpOut} or
 *       {@code tcpIn}, and {@code addr} may be {@code *}. {@code delay}: {@code timeout} is added
 *       to outgoing packets
 * </ul>
 */
@NullMarked
package io.memberlist.cli.agent;

import org.jspecify.annotations.NullMarked;
