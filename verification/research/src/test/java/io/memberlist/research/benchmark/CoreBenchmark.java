package io.memberlist.research.benchmark;

import io.memberlist.internal.table.NodeInfo;
import io.memberlist.internal.wire.Alive;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.node.SimNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * What the protocol does with one announcement that it has read, in a cluster of a thousand; beside
 * a hash map that remembers the newest of each name.
 */
@State(Scope.Thread)
public class CoreBenchmark extends NanosPerCall {

  private static final int MEMBERS = 1000;

  /** All but the node itself, which has number 0. */
  private final List<NodeInfo> members =
      IntStream.range(1, MEMBERS).mapToObj(Announcements::member).toList();

  private final SimNode node = SimCluster.of(1).nodes(1).withoutHash().started().node(0);
  private final Map<String, Alive> newest = new HashMap<>();
  private int turn;
  private int incarnation = 1;

  /** Makes all members known. */
  public CoreBenchmark() {
    node.preload(members);
    members.forEach(member -> newest.put(member.name(), Announcements.of(member, 1)));
  }

  /** The next member's, with an incarnation that rises after each round. */
  private Alive next() {
    turn++;
    if (turn == members.size()) {
      turn = 0;
      incarnation++;
    }
    return Announcements.of(members.get(turn), incarnation);
  }

  /** Ours: the record changes, and the rumour is passed on. */
  @Benchmark
  public long news() {
    node.learn(next(), node);
    return node.version();
  }

  /** The map changes. */
  @Benchmark
  public Alive newsBaseline() {
    var alive = next();
    return newest.merge(
        alive.node(), alive, (old, now) -> now.incarnation() > old.incarnation() ? now : old);
  }

  /** Ours: an old rumour changes nothing. */
  @Benchmark
  public long known() {
    turn = (turn + 1) % members.size();
    node.learn(Announcements.of(members.get(turn), 0), node);
    return node.version();
  }

  /** The map says so. */
  @Benchmark
  public boolean knownBaseline() {
    turn = (turn + 1) % members.size();
    var alive = Announcements.of(members.get(turn), 0);
    var old = newest.get(alive.node());
    return old != null && old.incarnation() >= alive.incarnation();
  }
}
