/**
 * The main API: a cluster member, its configuration, the nodes it knows, and the delegates it
 * calls.
 *
 * <p>Start at {@link io.memberlist.Memberlist}; {@link io.memberlist.Config} has every setting. May
 * use the transport, metrics and broadcast packages; from {@code internal} it uses helpers such as
 * the factory behind {@code Memberlist.of} and the codec behind {@code Tags}.
 *
 * <ul>
 *   <li>Settings: {@link io.memberlist.DetectionOptions}, {@link io.memberlist.JoinOptions}, {@link
 *       io.memberlist.RejoinOptions}, {@link io.memberlist.LimitOptions} and {@link
 *       io.memberlist.InteropOptions} group related settings. {@link io.memberlist.ConfigSettings}
 *       has the setters of the builder.
 *   <li>Members: a {@link io.memberlist.Node} is a snapshot of one member in a {@link
 *       io.memberlist.NodeState}, and {@link io.memberlist.NodeDetails} adds what the local node
 *       has observed about it.
 *   <li>Joining: a {@link io.memberlist.JoinResult} says who answered, with a {@link
 *       io.memberlist.SeedFailure} for each seed that did not.
 *   <li>Callbacks: {@link io.memberlist.Delegate} supplies metadata, messages and state. {@link
 *       io.memberlist.EventDelegate}, {@link io.memberlist.ConflictDelegate} and {@link
 *       io.memberlist.PingDelegate} observe, while {@link io.memberlist.AliveDelegate} and {@link
 *       io.memberlist.MergeDelegate} may veto.
 *   <li>Diagnostics: a {@link io.memberlist.Problem} is a fault that the node finds in itself, and
 *       {@link io.memberlist.QueueSizes} shows its backlog. A {@link io.memberlist.TrafficObserver}
 *       sees each message and each {@link io.memberlist.ProbeTrace}.
 *   <li>Failures: all extend {@link io.memberlist.MemberlistException}. Setup fails with {@link
 *       io.memberlist.InvalidKeyException} for a malformed key, {@link
 *       io.memberlist.NoAdvertiseAddressException} without a usable address, {@link
 *       io.memberlist.AddressNotAllowedException} for an address outside the allowed networks, and
 *       {@link io.memberlist.NodeMetadataException} for metadata that cannot be announced. {@link
 *       io.memberlist.NameTakenException} means that another member has this name, and {@link
 *       io.memberlist.RemoteErrorException} that a peer answered with an error.
 * </ul>
 */
@NullMarked
package io.memberlist;

import org.jspecify.annotations.NullMarked;
