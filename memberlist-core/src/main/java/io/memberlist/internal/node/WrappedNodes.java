package io.memberlist.internal.node;

import io.memberlist.Memberlist;
import io.memberlist.metrics.Statistics;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Finds the node behind a spy, a proxy or another wrapper of {@link Memberlist}. The wrapper is
 * recognised by the node's one {@link Statistics} object, which it passes on.
 */
public final class WrappedNodes {

  private static final Map<Statistics, WeakReference<Memberlist>> NODES = new WeakHashMap<>();

  private WrappedNodes() {}

  static synchronized void register(Statistics statistics, Memberlist node) {
    NODES.put(statistics, new WeakReference<>(node));
  }

  /**
   * Returns the time to compare a member's dates with. It is that of the node's clock, which does
   * not follow steps of the wall clock. A stopped, simulated or fake node gives the wall clock's.
   */
  public static Instant now(Memberlist wrapper) {
    return unwrap(wrapper) instanceof DefaultMemberlist node ? node.now() : Instant.now();
  }

  /** Returns the node that the wrapper forwards to, or the wrapper itself if it is a fake. */
  public static Memberlist unwrap(Memberlist wrapper) {
    Statistics statistics;
    try {
      statistics = wrapper.statistics();
    } catch (RuntimeException _) {
      return wrapper;
    }
    WeakReference<Memberlist> reference;
    synchronized (WrappedNodes.class) {
      reference = NODES.get(statistics);
    }
    var node = reference == null ? null : reference.get();
    return node == null ? wrapper : node;
  }
}
