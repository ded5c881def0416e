package io.memberlist.internal.node;

import io.memberlist.TransportException;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.metrics.Metric;
import io.memberlist.transport.Address;
import java.net.SocketTimeoutException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that a former member still has its address, before any state is sent there. The check is a
 * ping that names its target, which only a node of that name answers, in Go as well. It goes over a
 * stream, so it works wherever a push/pull does.
 *
 * <p>Every such ping makes an unrelated node log a line, so an address that keeps rejecting the
 * name is checked only every eighth time. It is never given up, because a proxy in front of a
 * member that is down rejects in the same way.
 */
final class NameCheck {

  /** The number of rejections in a row after which checks are skipped. */
  private static final int REJECTIONS_BEFORE_BACKOFF = 3;

  /** At most seven checks are skipped in a row, because that also delays healing behind a proxy. */
  private static final int MAX_DOUBLINGS = 3;

  /** Beyond this many addresses, the one checked longest ago starts over without backoff. */
  private static final int MAX_ADDRESSES = 4096;

  /** Any number will do, except the one that asks the peer to keep the stream open. */
  private static final int SEQ_NO = Ping.KEEP_OPEN_SEQ_NO + 1;

  private record Backoff(int rejections, int checksToSkip) {}

  private final LocalNode localNode;
  private final NodeRuntime runtime;

  private final Map<Address, Backoff> backoffs =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Address, Backoff> eldest) {
          return size() > MAX_ADDRESSES;
        }
      };

  NameCheck(LocalNode localNode) {
    this.localNode = localNode;
    runtime = localNode.runtime;
  }

  /** Completes when the node that the address names has answered there, and fails otherwise. */
  CompletableFuture<?> verify(Address member) {
    if (skip(member)) {
      return CompletableFuture.failedFuture(notThere(member));
    }
    var name = member.nodeName() == null ? "" : member.nodeName();
    var ack = ping(member, name, localNode.config().tcpTimeout().toNanos());
    return Async.mapFailure(ack, e -> isRejection(e) ? rejected(member) : e)
        .thenRun(() -> reset(member));
  }

  /** Completes when any node has answered at the address. */
  CompletableFuture<?> pingAnyNode(Address to, long timeoutNanos) {
    return ping(to, "", timeoutNanos);
  }

  private CompletableFuture<?> ping(Address to, String name, long timeoutNanos) {
    var local = runtime.advertisedAddress();
    var source = new NodeAddress(local.ip(), local.port());
    var ping = new Ping(SEQ_NO, name, source, localNode.config().name());
    return localNode.client.ping(to, ping, runtime.nanoTime() + timeoutNanos);
  }

  /** Ends the backoff for a member that has been seen at its address. */
  synchronized void reset(Address member) {
    backoffs.remove(member);
  }

  private synchronized boolean skip(Address member) {
    var backoff = backoffs.get(member);
    if (backoff == null || backoff.checksToSkip == 0) {
      return false;
    }
    backoffs.put(member, new Backoff(backoff.rejections, backoff.checksToSkip - 1));
    return true;
  }

  /** A time-out is no rejection: the system accepts connections for a member that is paused. */
  private static boolean isRejection(Throwable e) {
    return e instanceof StreamFailedException failure
        && failure.connected()
        && !(failure.apiException().getCause() instanceof SocketTimeoutException);
  }

  private StreamFailedException rejected(Address member) {
    localNode.measurements.count(Metric.REJOIN_REJECTIONS);
    if (countRejection(member) == REJECTIONS_BEFORE_BACKOFF) {
      var text = "Another process seems to have the address of " + member;
      runtime.logs().pushPull().log(Level.INFO, text + ", so it is tried less often");
    }
    return notThere(member);
  }

  private synchronized int countRejection(Address member) {
    var before = backoffs.get(member);
    int rejections = before == null ? 1 : before.rejections + 1;
    int doublings =
        Math.min(Math.max(0, rejections - REJECTIONS_BEFORE_BACKOFF + 1), MAX_DOUBLINGS);
    backoffs.put(member, new Backoff(rejections, (1 << doublings) - 1));
    return rejections;
  }

  static StreamFailedException notThere(Address member) {
    var reason = "no answer to this name (another node, label or key?)";
    var typed = new TransportException("could not join " + member + ": " + reason, member, null);
    return new StreamFailedException(reason, typed, true);
  }
}
