package io.memberlist.spring.ui;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * A message that was seen. An end without a name is the one at {@code address}.
 *
 * @param nanos when the picture shows it, of the process's monotonic clock
 * @param kind {@code p} for a ping and its ack, {@code i} for one through another member, {@code g}
 *     for gossip, {@code s} for a state exchange, {@code u} for a message of the application
 * @param from name of the sender
 * @param to name of the receiver
 * @param inbound whether the receiver saw it, not the sender
 * @param arrived false if it, or its answer, was lost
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

  /** Whether it is shown before others if there are too many. */
  boolean hasPriority() {
    return !arrived || kind == INDIRECT;
  }

  ObservedMessage withPeerName(@Nullable String name) {
    return new ObservedMessage(
        nanos, kind, from == null ? name : from, to == null ? name : to, address, inbound, arrived);
  }
}
