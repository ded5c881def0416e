package io.memberlist.internal.node;

import io.memberlist.Config;
import io.memberlist.ProbeTrace;
import io.memberlist.TrafficObserver;
import io.memberlist.TrafficObserver.Kind;
import io.memberlist.internal.guard.AsyncLog;
import io.memberlist.internal.guard.FailureRecorder;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.Dead;
import io.memberlist.internal.wire.IndirectPing;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.MessageType;
import io.memberlist.internal.wire.Nack;
import io.memberlist.internal.wire.Ping;
import io.memberlist.internal.wire.Suspect;
import io.memberlist.internal.wire.User;
import io.memberlist.metrics.Metric;
import io.memberlist.metrics.MetricsListener;
import io.memberlist.metrics.Statistics;
import io.memberlist.transport.Address;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Routes a node's counters and gauges to its {@link Statistics}, samples to the {@link
 * MetricsListener}, and traffic to the {@link TrafficObserver}. It outlives sessions, so that
 * counters survive a restart.
 */
public final class Measurements {

  private static final Logger log = LoggerFactory.getLogger("io.memberlist.state");
  private static final Logger transportLog = LoggerFactory.getLogger("io.memberlist.transport");

  private final Statistics statistics = new Statistics();
  private final @Nullable MetricsListener listener;
  private final FailureRecorder failures;
  private final AtomicReference<@Nullable TrafficObserver> observer = new AtomicReference<>();

  /** Creates an instance with all counters at zero. */
  public static Measurements of(Config config) {
    return new Measurements(
        config.metricsListener(),
        config.events() instanceof FailureRecorder recorder ? recorder : failure -> {});
  }

  Measurements(@Nullable MetricsListener listener) {
    this(listener, failure -> {});
  }

  private Measurements(@Nullable MetricsListener listener, FailureRecorder failures) {
    this.listener = listener;
    this.failures = failures;
  }

  void callbackFailed(Throwable failure) {
    failures.onCallbackFailure(failure);
  }

  /** Returns the counters and gauges. */
  public Statistics statistics() {
    return statistics;
  }

  /** Increments a counter. */
  public void count(Metric metric) {
    statistics.count(metric, 1);
  }

  void count(Metric metric, long delta) {
    statistics.count(metric, delta);
  }

  /** Sets a gauge. */
  public void gauge(Metric metric, long value) {
    statistics.gauge(metric, value);
  }

  /** Resets the gauges, which are meaningless once the node has stopped. */
  public void clearGauges() {
    for (var metric : Metric.values()) {
      if (metric.kind() == Metric.Kind.GAUGE) {
        statistics.gauge(metric, 0);
      }
    }
  }

  /** Passes a duration or a sample to the listener, and logs whatever the listener throws. */
  void sample(Metric metric, long value) {
    if (listener == null) {
      return;
    }
    Guard.callDelegate(
        () -> {
          if (metric.kind() == Metric.Kind.TIMER) {
            listener.timer(metric, value);
          } else {
            listener.sample(metric, value);
          }
        },
        e -> {
          AsyncLog.write(() -> log.warn("Metrics listener failed on {}", metric.meter(), e));
          callbackFailed(e);
        });
  }

  /** Replaces the observer, or removes it if null. */
  public void observe(@Nullable TrafficObserver newObserver) {
    observer.set(newObserver);
  }

  /** Returns whether there is an observer, so that callers can skip preparing its arguments. */
  boolean hasObserver() {
    return observer.get() != null;
  }

  /**
   * Reports a sent packet to the observer.
   *
   * @param purpose the packet's {@code MESSAGES_SENT_…} counter
   * @param first the packet's first message, including its type byte
   */
  void packetSent(Metric purpose, byte[] first, Address to, int bytes) {
    if (hasObserver()) {
      var kind =
          purpose == Metric.MESSAGES_SENT_APPLICATION
              ? Kind.APPLICATION
              : switch (first[0]) {
                case MessageType.PING -> Kind.PING;
                case MessageType.INDIRECT_PING -> Kind.INDIRECT_PING;
                case MessageType.ACK -> Kind.ACK;
                case MessageType.NACK -> Kind.NACK;
                default -> Kind.GOSSIP;
              };
      sent(kind, to, bytes);
    }
  }

  /**
   * Reports a received packet to the observer.
   *
   * @param first the packet's first message, which determines its kind
   */
  void packetReceived(Message first, InetSocketAddress from, int bytes) {
    switch (first) {
      case Ping ping ->
          received(
              ping.frame() == null ? Kind.PING : Kind.APPLICATION, ping.sourceNode(), from, bytes);
      case IndirectPing request -> received(Kind.INDIRECT_PING, request.sourceNode(), from, bytes);
      case Ack ack -> received(ack.isForChannel() ? Kind.APPLICATION : Kind.ACK, null, from, bytes);
      case Nack _ -> received(Kind.NACK, null, from, bytes);
      case User _ -> received(Kind.APPLICATION, null, from, bytes);
      case Alive _, Suspect _, Dead _ -> received(Kind.GOSSIP, null, from, bytes);
    }
  }

  /** Reports a sent packet or stream request to the observer. */
  void sent(Kind kind, Address to, int bytes) {
    notifyObserver(
        target -> target.sent(kind, emptyToNull(to.nodeName()), to.socketAddress(), bytes));
  }

  /** Reports a received packet or stream request to the observer. */
  void received(Kind kind, @Nullable String peer, InetSocketAddress from, long bytes) {
    notifyObserver(
        target -> target.received(kind, emptyToNull(peer), from, (int) Math.max(0, bytes)));
  }

  private static @Nullable String emptyToNull(@Nullable String name) {
    return name == null || name.isEmpty() ? null : name;
  }

  /** Reports a finished probe to the observer. */
  void probed(ProbeTrace trace) {
    notifyObserver(target -> target.probed(trace));
  }

  /** Calls the observer, and removes it if it throws. */
  private void notifyObserver(Consumer<TrafficObserver> notification) {
    var current = observer.get();
    if (current != null) {
      Guard.callDelegate(
          () -> notification.accept(current),
          e -> {
            observer.compareAndSet(current, null); // it may have been replaced meanwhile
            AsyncLog.write(() -> transportLog.warn("Traffic observer failed and was removed", e));
            callbackFailed(e);
          });
    }
  }
}
