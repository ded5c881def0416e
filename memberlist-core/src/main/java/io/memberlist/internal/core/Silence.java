package io.memberlist.internal.core;

import io.memberlist.NodeState;
import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.Message;
import io.memberlist.internal.wire.Ping;
import java.time.Duration;

/**
 * Finds out that this node has been cut off, from having heard none of several members for a while.
 * No accusation tells it so if those who missed it have been restarted, or have forgotten it. The
 * silence of a single member says nothing, because that member may have failed.
 */
final class Silence {

  private static final int FEWEST_OTHERS = 2;

  /** A node that is in touch hears an ack in each probe interval. */
  private static final int SILENT_INTERVALS = 3;

  private static final long SHORTEST_NANOS = Duration.ofMillis(1500).toNanos();

  private final ProtocolContext context;
  private final long limitNanos;
  private long heardAt;
  private int alive;
  private boolean othersExpected;

  Silence(ProtocolContext context) {
    this.context = context;
    long interval = context.config.probeInterval().toNanos();
    limitNanos =
        interval > 0 ? Math.max(SHORTEST_NANOS, SILENT_INTERVALS * interval) : Long.MAX_VALUE;
  }

  /** Leaves out acks and this node's own pings, because it may ping its own address. */
  void onMessage(Message message, long now) {
    boolean own = message instanceof Ping ping && context.isLocal(ping.sourceNode());
    if (!own && !(message instanceof Ack)) {
      heard(now);
    }
  }

  /** Notes a sign of life of another node. */
  void heard(long now) {
    if (othersExpected && now - heardAt > limitNanos) {
      context.output.backInTouch(now - heardAt);
    }
    heardAt = now;
  }

  /**
   * Counts the members after an input. One more shows contact, which may have come by a stream.
   * Those that a long silence has removed are still expected.
   */
  void afterInput(long now) {
    int local = context.left ? 0 : 1;
    int before = alive;
    alive = context.table.count(NodeState.ALIVE) - local;
    if (alive > before) {
      heard(now);
    }
    if (now - heardAt <= limitNanos) {
      othersExpected = context.table.numMembers() - local >= FEWEST_OTHERS;
    }
  }
}
