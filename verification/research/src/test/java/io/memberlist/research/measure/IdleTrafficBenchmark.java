package io.memberlist.research.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.memberlist.Delegate;
import io.memberlist.Tags;
import io.memberlist.research.experiment.watch.TrafficWatch;
import io.memberlist.simulator.SimCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures the traffic that the manual tells planners to expect, and compares it with the page. */
class IdleTrafficBenchmark {

  private static final Path PAGE = Path.of("../../docs/reference/figures.md");

  /** Covers a whole number of state exchanges at each of the sizes. */
  private static final Duration WINDOW = Duration.ofSeconds(450);

  @ParameterizedTest
  @ValueSource(ints = {10, 100, 500})
  void anIdlePodSendsWhatTheManualSays(int members) throws IOException {
    var random = new Random(1);
    var cluster =
        SimCluster.of(1)
            .nodes(members)
            .improved()
            .config(c -> c.name(podName(random)).delegate(tags(random)).enableCompression(true))
            .withoutHash()
            .warm();
    cluster.run(Duration.ofSeconds(30));
    var traffic = TrafficWatch.of(cluster);

    cluster.run(WINDOW);

    // streamBytes counts what a member receives as well as what it sends
    double sent =
        traffic.bytes() + traffic.messages() * TrafficWatch.HEADERS + traffic.streamBytes() / 2;
    assertThat(sent).isCloseTo(documentedBytes(members), withinPercentage(5));
  }

  /** Returns a name like those that Kubernetes gives the pods of a Deployment. */
  private static String podName(Random random) {
    return "orders-7d9f8b6c5d-" + Integer.toString(random.nextInt(1_679_616, 60_466_176), 36);
  }

  /** Returns a delegate with the starter's tags for a web application that started within a day. */
  private static Delegate tags(Random random) {
    var started = Long.toString(1_800_000_000_000L + random.nextInt(86_400_000));
    var tags = Map.of("boot.app", "orders", "boot.port", "8080", "boot.since", started);
    return new Delegate() {
      @Override
      public byte[] nodeMeta(int limit) {
        return Tags.encode(tags);
      }
    };
  }

  private static double documentedBytes(int members) throws IOException {
    var section = Files.readString(PAGE).split("## Cost of a member", 2)[1];
    var row = Pattern.compile("(?m)^\\| " + members + " \\| (\\d+) \\|$").matcher(section);
    assertThat(row.find()).as("row for %d members in %s", members, PAGE).isTrue();
    return Double.parseDouble(row.group(1));
  }
}
