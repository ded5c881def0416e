package io.memberlist.internal.channel;

import io.memberlist.Node;
import io.memberlist.internal.channel.Frame.Forward;
import io.memberlist.internal.channel.Frame.Receipt;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.metrics.Metric;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Relays frames between two members that cannot reach each other. It sends only to addresses from
 * its own member table, and forwards over the transport (UDP or TCP) on which the frame arrived.
 */
final class Forwarder {

  /**
   * The maximum number of TCP connections that forward other members' messages at a time. It leaves
   * most of the node's 64 outgoing connections to failure probes, state exchanges and its own
   * messages.
   */
  static final int MAX_STREAMS = 8;

  private final ChannelHost host;
  private final Pings pings;
  private final Semaphore streams = new Semaphore(MAX_STREAMS);

  Forwarder(ChannelHost host, Pings pings) {
    this.host = host;
    this.pings = pings;
  }

  void forwardPacket(Forward forward, Consumer<Receipt> reply) {
    host.node(forward.target()).ifPresent(to -> pings.sendPacket(to, forward.data(), reply));
  }

  /** Forwards the data over TCP, and returns the target's answer, or null if there is none. */
  CompletableFuture<@Nullable Receipt> forwardStream(Forward forward) {
    Node to = host.node(forward.target()).orElse(null);
    if (to == null) {
      return CompletableFuture.completedFuture(null);
    }
    if (!streams.tryAcquire()) {
      host.count(Metric.STREAMS_REFUSED_BUSY, 1);
      var text = "Not passing on channel messages: " + MAX_STREAMS + " streams are doing that";
      host.log().log(Level.INFO, text);
      return CompletableFuture.completedFuture(null);
    }
    return pings
        .sendStream(to, reused -> forward.data().encode(), Route.CONNECT_TIMEOUT_NANOS)
        .whenComplete((receipt, failure) -> streams.release());
  }
}
