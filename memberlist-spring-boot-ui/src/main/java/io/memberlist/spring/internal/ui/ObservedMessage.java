package io.memberlist.spring.internal.ui;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A message that a node sent or received. A null sender or receiver is the peer at {@code address}.
 *
 * @param nanos the {@link System#nanoTime()} at which the page draws it
 * @param kind {@code p} for a ping and its ack, {@code i} for an indirect ping, {@code g} for
 *     gossip, {@code s} for a push/pull, {@code u} for a user message
 * @param from the name of the sender
 * @param to the name of the receiver
 * @param inbound whether the receiver observed it, rather than the sender
 * @param arrived false if the message or its answer was lost
 */
record ObservedMessage(
    long nanos,
    char kind,
    @Nullable String from,
    @Nullable String to,
    @Nullable InetSocketAddress address,
    boolean inbound,
    boolean arrived) {

  static final char PING = 'p';
  static final char INDIRECT = 'i';
  static final char GOSSIP = 'g';
  static final char EXCHANGE = 's';
  static final char USER = 'u';

  /** Returns whether sampling prefers this message to others. */
  boolean hasPriority() {
    return !arrived || kind == INDIRECT;
  }

  ObservedMessage withPeerName(@Nullable String name) {
    return new ObservedMessage(
        nanos, kind, from == null ? name : from, to == null ? name : to, address, inbound, arrived);
  }
}
