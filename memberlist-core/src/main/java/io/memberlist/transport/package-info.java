/**
 * The transport SPI, the UDP/TCP transport and an in-memory one.
 *
 * <p>Start at {@link io.memberlist.transport.Transport}. May use {@code internal.net} and {@code
 * metrics}, and the exceptions of the root package.
 *
 * <p>{@link io.memberlist.transport.NetTransport} is the default. To replace it, supply a {@link
 * io.memberlist.transport.TransportFactory}. A transport sends to an {@link
 * io.memberlist.transport.Address}, chooses the node's {@link
 * io.memberlist.transport.AdvertisedAddress}, and hands packets to a {@link
 * io.memberlist.transport.PacketListener} and each accepted {@link
 * io.memberlist.transport.StreamConnection} to a {@link io.memberlist.transport.StreamListener}.
 * {@link io.memberlist.transport.MockNetwork} and {@link io.memberlist.transport.MockTransport}
 * connect nodes within one process. For tests, prefer {@code memberlist-test}.
 */
@NullMarked
package io.memberlist.transport;

import org.jspecify.annotations.NullMarked;
