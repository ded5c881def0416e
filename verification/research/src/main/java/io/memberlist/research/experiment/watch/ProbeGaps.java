package io.memberlist.research.experiment.watch;

import io.memberlist.internal.wire.NodeAddress;
import io.memberlist.internal.wire.Ping;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.network.NetworkObserver;
import java.util.HashMap;
import java.util.Map;

/** Measures the longest gap between consecutive pings from one node to the same target. */
public final class ProbeGaps implements NetworkObserver {

  private record Pair(int from, NodeAddress to) {}

  private final PacketReader reader = new PacketReader();
  private final Map<Pair, Long> last = new HashMap<>();
  private long worst;

  /** Starts observing. The cluster must be healthy, so that every ping is a direct probe. */
  public static ProbeGaps of(SimCluster cluster) {
    var gaps = new ProbeGaps();
    cluster.observe(gaps);
    return gaps;
  }

  /** Returns the longest gap in nanoseconds. */
  public long worst() {
    return worst;
  }

  @Override
  public void packetSent(long now, int from, NodeAddress to, byte[] buffer, int length) {
    reader.read(
        buffer,
        length,
        message -> {
          if (message instanceof Ping) {
            var before = last.put(new Pair(from, to), now);
            worst = before == null ? worst : Math.max(worst, now - before);
          }
        });
  }
}
