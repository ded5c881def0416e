package io.memberlist.research.benchmark;

import io.memberlist.internal.wire.Ack;
import io.memberlist.internal.wire.MessageWriter;
import io.memberlist.internal.wire.Ping;
import io.memberlist.simulator.SimCluster;
import java.time.Duration;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/**
 * A second in the life of 128 idle members in the simulator, beside the coding of the 128 pings and
 * acks that they send: what the protocol and virtual time add.
 */
@State(Scope.Thread)
public class ClusterBenchmark extends NanosPerCall {

  private static final int MEMBERS = 128;
  private static final Duration CALM = Duration.ofSeconds(10);
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final SimCluster cluster =
      SimCluster.of(1)
          .nodes(MEMBERS)
          .withoutHash()
          .config(c -> c.enableCompression(false).pushPullInterval(Duration.ZERO))
          .warm();
  private final MessageWriter writer = new MessageWriter();
  private final PacketCodec codec = new PacketCodec(null, false);
  private final Ping[] pings = new Ping[MEMBERS];

  /** Lets the cluster come to rest. */
  public ClusterBenchmark() {
    cluster.run(CALM);
    for (int i = 0; i < MEMBERS; i++) {
      var member = Announcements.member(i);
      pings[i] = new Ping(i, member.name(), member.address(), member.name());
    }
  }

  /** Ours. */
  @Benchmark
  public long second() {
    cluster.run(SECOND);
    return cluster.clock().now();
  }

  /** Encoding and decoding alone. */
  @Benchmark
  public void secondBaseline(Blackhole messages) {
    for (var ping : pings) {
      messages.consume(codec.pass(writer.encode(ping)));
      messages.consume(codec.pass(writer.encode(new Ack(ping.seqNo(), null))));
    }
  }
}
