package io.memberlist.internal.node;

import io.memberlist.AliveDelegate;
import io.memberlist.Delegate;
import io.memberlist.Node;
import io.memberlist.PingDelegate;
import io.memberlist.VetoException;
import io.memberlist.broadcast.NamedBroadcast;
import io.memberlist.broadcast.TransmitLimitedQueue;
import io.memberlist.internal.codec.PacketEncoder;
import io.memberlist.internal.core.Hooks;
import io.memberlist.internal.guard.Guard;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.Logs;
import io.memberlist.internal.net.AllowList;
import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.metrics.Metric;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the delegates that have to answer on the protocol thread. An exception counts as a refusal,
 * or as nothing to send. A call that takes more than 10 ms is counted and logged, because it delays
 * acks. Just after the start, a delegate's first slow call is no warning unless it is very slow.
 */
final class GuardedHooks implements Hooks {

  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** For this long after the start, a call may have to load classes, or wait for the CPU. */
  private static final long START_NANOS = TimeUnit.SECONDS.toNanos(30);

  private static final long BLOCKING_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * What a packet with one broadcast takes besides its message and the layers: the type and count
   * of a compound message, and the length and type of its part.
   */
  private static final int BROADCAST_OVERHEAD = 5;

  private final LocalNode localNode;
  private final NodeRuntime runtime;
  private final Logs logs;
  private final @Nullable AliveDelegate alive;
  private final @Nullable Delegate delegate;
  private final @Nullable TransmitLimitedQueue queue;
  private final @Nullable PingDelegate ping;
  private final AllowList allowed;
  private final long startedAt;
  private final Set<String> excusedHooks = ConcurrentHashMap.newKeySet();
  private final AtomicLong reportedDrops = new AtomicLong();

  GuardedHooks(LocalNode localNode) {
    this.localNode = localNode;
    runtime = localNode.runtime;
    logs = runtime.logs();
    startedAt = runtime.nanoTime();
    var config = localNode.config();
    alive = config.alive();
    delegate = config.delegate();
    queue = delegate == null ? null : delegate.broadcastQueue();
    reportedDrops.set(queue == null ? 0 : queue.dropped()); // those of an earlier start are counted
    ping = config.ping();
    allowed = AllowList.of(config.cidrsAllowed());
  }

  /** Returns the delegate's answer, or the fallback if it throws. */
  private <T> T callDelegate(
      String hookName, Supplier<T> delegate, Function<Throwable, T> fallback) {
    long start = runtime.nanoTime();
    try {
      return delegate.get();
    } catch (Throwable e) {
      return fallback.apply(e);
    } finally {
      Guard.restoreInterrupt(false);
      long took = runtime.nanoTime() - start;
      if (took > SLOW_NANOS) {
        localNode.measurements.count(Metric.HOOKS_SLOW);
        var text = hookName + " took more than 10 ms on the protocol thread, which delays acks";
        if (start - startedAt < START_NANOS
            && took < BLOCKING_NANOS
            && excusedHooks.add(hookName)) {
          // Another text, so that a warning is not suppressed as a repeat of this line.
          logs.state().log(Level.DEBUG, text + ", once at the start");
        } else {
          logs.state().log(Level.WARN, text);
        }
      }
    }
  }

  @Override
  public boolean admits(Node candidate) {
    var hook = alive;
    return hook == null
        || callDelegate(
            "AliveDelegate.notifyAlive",
            () -> {
              hook.notifyAlive(candidate);
              return true;
            },
            e -> {
              var name = candidate.name();
              var text =
                  e instanceof VetoException
                      ? "Alive delegate refused " + name + ": " + e.getMessage()
                      : "Alive delegate failed, so " + name + " is refused: " + e;
              logs.state().log(Level.WARN, text);
              return false;
            });
  }

  @Override
  public boolean hasAliveDelegate() {
    return alive != null;
  }

  @Override
  public boolean isOwnAddress(NodeAddress address) {
    return address.usable() && localNode.isLocalAddress(Addresses.target(address, ""));
  }

  @Override
  public boolean addressAllowed(NodeAddress address) {
    return allowed.allows(address.ip());
  }

  @Override
  public List<byte[]> userBroadcasts(int overhead, int limit) {
    var hook = delegate;
    if (hook == null) {
      return List.of();
    }
    List<byte[]> broadcasts =
        callDelegate(
            "Delegate.getBroadcasts",
            () -> hook.getBroadcasts(overhead, limit),
            e -> {
              logs.gossip().log(Level.ERROR, "Delegate.getBroadcasts failed: " + e);
              return List.of();
            });
    if (broadcasts != null && !broadcasts.isEmpty()) {
      return broadcasts;
    }
    limitBroadcasts(); // encryption may have begun since the start, which leaves less room
    return List.of();
  }

  /** Makes the delegate's queue refuse what fits into no packet, and drop what it has of that. */
  private void limitBroadcasts() {
    var target = queue;
    if (target == null) {
      return;
    }
    int most = localNode.config().udpBufferSize() - layerOverhead(true) - BROADCAST_OVERHEAD;
    int dropped =
        callDelegate(
            "Broadcast.finished",
            () -> target.limitLength(most),
            e -> {
              logs.gossip().log(Level.ERROR, "Broadcast.finished failed: " + e);
              return 0;
            });
    if (dropped > 0) {
      localNode.measurements.count(Metric.BROADCASTS_DROPPED, dropped);
      var text =
          "Dropped broadcasts of more than %s bytes, which fit into no packet (udpBufferSize); use a channel or sendReliable"
              .formatted(most);
      logs.gossip().log(Level.WARN, text);
    }
  }

  @Override
  public boolean mayHaveSeeds() {
    return !localNode.seeds.isEmpty() || localNode.config().rejoinSeeds() != null;
  }

  @Override
  public boolean mayHaveUserBroadcasts() {
    return queue == null ? delegate != null : queue.numQueued() > 0;
  }

  /**
   * Sets the listener for broadcasts that the application queues, or removes it if null. With a
   * listener, the queue also learns how long a broadcast may be. This has no effect unless the
   * delegate exposes its queue.
   */
  void onBroadcastQueued(@Nullable Runnable listener) {
    if (listener != null) {
      limitBroadcasts();
    }
    if (queue != null) {
      queue.onQueued(
          listener == null
              ? () -> {}
              : () -> {
                listener.run();
                reportDrops(queue.dropped());
              });
    }
  }

  private void reportDrops(long total) {
    long reported = reportedDrops.getAndAccumulate(total, Math::max);
    if (total > reported) {
      localNode.measurements.count(Metric.BROADCASTS_DROPPED, total - reported);
      var text =
          "The delegate's broadcast queue is full and has dropped broadcasts; messages that must"
              + " arrive belong on a channel";
      logs.gossip().log(Level.WARN, text);
    }
  }

  @Override
  public byte @Nullable [] ackPayload() {
    var hook = ping;
    return hook == null
        ? null
        : callDelegate(
            "PingDelegate.ackPayload",
            hook::ackPayload,
            e -> {
              logs.probe().log(Level.ERROR, "PingDelegate.ackPayload failed: " + e);
              return null;
            });
  }

  @Override
  public long overloadLateness() {
    return localNode.channels.overloadLateness();
  }

  @Override
  public int layerOverhead(boolean crc) {
    return PacketEncoder.overhead(localNode.settings(), crc);
  }

  @Override
  public NodeInfo intern(NodeInfo announced) {
    return runtime.intern(announced);
  }

  @Override
  public NamedBroadcast intern(NamedBroadcast broadcast) {
    return runtime.intern(broadcast);
  }

  @Override
  public long nanoTime() {
    return runtime.nanoTime();
  }

  @Override
  public Instant instant(long nanos) {
    return runtime.instant(nanos);
  }
}
