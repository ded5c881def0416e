package io.memberlist.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.memberlist.interop.ClusterNode.What;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Our agent, with a heap of 128 MB, under every {@link Flood}. With {@code -Dflood.table=true} the
 * Go library has its turn as well; the lines of the table on the page about security are then in
 * {@code target/floods.md}.
 */
@Tag("extended")
@Isolated("a flood takes all processor time there is")
class FloodTest {

  private static final Path TABLE = Path.of("target", "floods.md");
  private static final long SLACK = 3_000_000;

  /** Hash tables keep their size, and some forged members are left to probing; all take 50 MB. */
  private static final long SLACK_AFTER_FORGED_MEMBERS = 10_000_000;

  @RegisterExtension final Cluster cluster = new Cluster();

  /** Lost is how often the node and its peer lost each other. */
  private record Outcome(
      long answeredPercent, long lost, long logLines, long peakMegabytes, String memoryBack) {}

  @ParameterizedTest
  @EnumSource(Flood.class)
  void aMemberAnswersAndKeepsItsPeerAndItsMemoryAndItsLogReadable(Flood flood) throws Exception {
    var outcome = measure(Kind.AGENT, flood);

    assertThat(outcome.answeredPercent).as("of pings, in %% (%s)", outcome).isGreaterThan(50);
    assertThat(outcome.lost).as("losses of a living member (%s)", outcome).isZero();
    assertThat(outcome.logLines).as("lines in the log (%s)", outcome).isLessThan(100);
    assertThat(outcome.memoryBack).as("of memory (%s)", outcome).isNotEqualTo("no");
  }

  @ParameterizedTest
  @EnumSource(Flood.class)
  @EnabledIfSystemProperty(named = "flood.table", matches = "true")
  void theGoLibraryIsMeasured(Flood flood) throws Exception {
    measure(Kind.GO_0_7_0, flood);
  }

  private Outcome measure(Kind kind, Flood flood) throws IOException, InterruptedException {
    assumeTrue(Files.exists(Path.of("/proc/self/clear_refs")), "only Linux tells the peak");
    var node = cluster.startProcess(kind, spec("node"));
    var peer = cluster.startProcess(Kind.AGENT, spec("peer"));
    peer.join(node);
    Cluster.awaitComplete(node, peer);
    node.process().demand("quiet");
    var heap = heap(node);
    var proc = Path.of("/proc", Long.toString(node.process().pid()));
    Files.writeString(proc.resolve("clear_refs"), "5"); // forgets the peak
    int lines = node.process().events("log").size();
    long answered;
    try (var pinger = new Pinger(node)) {
      flood.pour(node, "peer");
      answered = pinger.percentAnswered();
    }
    var peak = peakMegabytes(proc);
    var most = heap + (flood == Flood.FORGED_MEMBERS ? SLACK_AFTER_FORGED_MEMBERS : SLACK);
    var back = secondsUntilHeapIsBelow(most, node);
    var outcome =
        new Outcome(
            answered,
            losses(node, "peer") + losses(peer, "node"),
            node.process().events("log").size() - lines,
            peak,
            back);
    write(kind, flood, outcome);
    return outcome;
  }

  private static String secondsUntilHeapIsBelow(long most, AgentNode node) {
    var start = System.nanoTime();
    try {
      Await.until(() -> "", Duration.ofSeconds(60), () -> heap(node) < most);
    } catch (AssertionError e) {
      return "no";
    }
    return "%.1f s".formatted((System.nanoTime() - start) / 1e9);
  }

  private static void write(Kind kind, Flood flood, Outcome said) throws IOException {
    var name = flood.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    var line =
        "| %s | %s | %d %% | %d | %d | %d MB | %s |%n"
            .formatted(
                name,
                kind,
                said.answeredPercent,
                said.lost,
                said.logLines,
                said.peakMegabytes,
                said.memoryBack);
    Files.writeString(TABLE, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private static NodeSpec spec(String name) {
    return NodeSpec.named(name).compress(false).unhurried().set(Setting.SUSPICION_MULT, 4);
  }

  private static long heap(AgentNode node) {
    return node.process().demand("mem").get("heap").asLong();
  }

  private static long losses(ClusterNode observer, String member) {
    return observer.seen().stream()
        .filter(seen -> seen.what() == What.LEAVE && seen.node().equals(member))
        .count();
  }

  private static long peakMegabytes(Path proc) throws IOException {
    return Files.readAllLines(proc.resolve("status")).stream()
        .filter(line -> line.startsWith("VmHWM"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
        .sum();
  }
}
