package io.memberlist.research.benchmark;

import io.memberlist.Node;
import io.memberlist.cluster.Ownership;
import io.memberlist.simulator.SimCluster;
import io.memberlist.simulator.campaign.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Lookups of UUIDs among 100 simulated instances, beside the usual alternative: a ring with 100
 * points per instance in a {@code TreeMap}.
 */
@State(Scope.Thread)
public class OwnershipBenchmark extends NanosPerCall {

  private static final int INSTANCES = 100;
  private static final int POINTS = 100;
  private static final int KEYS = 4096;

  private final Random random = new Random(1);
  private final TreeMap<Integer, String> ring = new TreeMap<>();
  private final Ownership ownership = settled();
  private final String[] keys = keys().limit(KEYS).toArray(String[]::new);

  /** A key that is owned is the slowest, because every other instance has to lose. */
  private final String[] owned =
      keys().filter(ownership::isMine).limit(KEYS).toArray(String[]::new);

  private int calls;

  /** Fills the ring. */
  public OwnershipBenchmark() {
    for (int point = 0; point < INSTANCES * POINTS; point++) {
      ring.put(random.nextInt(), "node-" + point % INSTANCES);
    }
    ring.put(Integer.MAX_VALUE, "node-0");
  }

  private static Ownership settled() {
    var cluster = SimCluster.of(1).nodes(INSTANCES).improved().withoutHash().off();
    var deployment = new Deployment(cluster, instance -> {});
    var nodes = cluster.nodes().stream().map(each -> deployment.launch(each).memberlist()).toList();
    cluster.awaitConverged(Duration.ofMinutes(5));
    var all = new ArrayList<Ownership>();
    for (var node : nodes) {
      var instance = Ownership.builder(node, "shop").build();
      instance.setReady(true);
      all.add(instance);
    }
    cluster.run(Duration.ofSeconds(3));
    var first = all.get(0);
    if (first.instances().size() != INSTANCES || first.shards("a", INSTANCES).mine().isEmpty()) {
      throw cluster.failure("the instances have not divided the keys");
    }
    return first;
  }

  private Stream<String> keys() {
    return Stream.generate(() -> new UUID(random.nextLong(), random.nextLong()).toString());
  }

  private String next(String[] from) {
    return from[calls++ & (KEYS - 1)];
  }

  /** Ours. */
  @Benchmark
  public Optional<Node> ownerOf() {
    return ownership.ownerOf(next(keys));
  }

  /** The ring. */
  @Benchmark
  public String ownerOfBaseline() {
    return ring.ceilingEntry(next(keys).hashCode()).getValue();
  }

  /** Ours. */
  @Benchmark
  public boolean isMine() {
    return ownership.isMine(next(owned));
  }

  /** The ring. */
  @Benchmark
  public boolean isMineBaseline() {
    return ring.ceilingEntry(next(owned).hashCode()).getValue().equals("node-0");
  }
}
