package io.memberlist.internal.node;

import io.memberlist.Memberlist;
import io.memberlist.metrics.Statistics;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Finds the node behind an application's wrapper of {@link Memberlist}. A wrapper that was written
 * before channels existed cannot forward that method, but it forwards the node's one {@link
 * Statistics} object.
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
    try {
      return ((DefaultMemberlist) behind(wrapper)).now();
    } catch (RuntimeException mockOrFake) {
      return Instant.now();
    }
  }

  /** Returns the node that the wrapper forwards to, or the wrapper itself if it is a fake. */
  public static Memberlist unwrap(Memberlist wrapper) {
    try {
      return behind(wrapper);
    } catch (RuntimeException mockOrFake) {
      return wrapper;
    }
  }

  /**
   * Returns the node that the wrapper forwards to.
   *
   * @throws UnsupportedOperationException if there is none
   */
  public static Memberlist behind(Memberlist wrapper) {
    var statistics = wrapper.statistics();
    WeakReference<Memberlist> reference;
    synchronized (WrappedNodes.class) {
      reference = NODES.get(statistics);
    }
    var node = reference == null ? null : reference.get();
    if (node == null) {
      throw new UnsupportedOperationException(
          wrapper.getClass().getName()
              + " must forward channel(name, handler) to the Memberlist it wraps");
    }
    return node;
  }
}
