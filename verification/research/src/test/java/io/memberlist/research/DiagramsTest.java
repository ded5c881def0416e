package io.memberlist.research;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.NodeState;
import io.memberlist.ProbeTrace;
import io.memberlist.TrafficObserver;
import io.memberlist.simulator.SimCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Two diagrams are laid out by hand, but take their facts from simulations and from the POMs. With
 * {@code -Ddocs=write} this test draws those facts into them.
 */
class DiagramsTest {

  private static final Path ROOT = Path.of("..", "..");
  private static final int RUNS = 101;

  private static final Pattern BOX =
      Pattern.compile(
          "<rect id=\"([\\w-]+)\" .*x=\"(\\d+)\" y=\"(\\d+)\" width=\"(\\d+)\" height=\"(\\d+)\"");

  private record Box(int x, int y, int width, int height) {}

  @Test
  void aFailureSpreadsInTheTimesShown() throws IOException {
    var runs = IntStream.range(0, RUNS).mapToObj(DiagramsTest::stagesOfAFailure).toList();

    var labels = new StringBuilder();
    for (int stage : IntStream.range(0, runs.get(0).size()).toArray()) {
      var median = runs.stream().map(run -> run.get(stage)).sorted().toList().get(RUNS / 2);
      labels.append(
          String.format(
              Locale.ROOT,
              "<text x=\"%d\" y=\"20\" text-anchor=\"middle\" font-weight=\"bold\">%.1f s</text>\n",
              110 + 220 * stage,
              median.toMillis() / 1e3));
    }
    assertDrawn("failure.svg", labels);
  }

  /** The times of the first unanswered ping, its ping-reqs, the suspicion and the last verdict. */
  private static List<Duration> stagesOfAFailure(int seed) {
    var cluster = SimCluster.of(seed).nodes(4).improved().warm();
    var failed = new ArrayList<ProbeTrace>();
    var observer =
        new TrafficObserver() {
          @Override
          public void probed(ProbeTrace trace) {
            if (trace.outcome() == ProbeTrace.Outcome.UNANSWERED) {
              failed.add(trace);
            }
          }
        };
    cluster.nodes().forEach(node -> node.observe(observer));
    cluster.run(Duration.ofSeconds(10));
    var victim = cluster.node(2);
    victim.powerOff();

    var limit = Duration.ofMinutes(1);
    cluster.runUntil(() -> !failed.isEmpty(), limit);
    var suspected =
        cluster.runUntil(
            () -> cluster.running().stream().allMatch(node -> node.sees(victim) == NodeState.DEAD),
            limit);
    var probe = failed.get(0);
    return List.of(Duration.ZERO, probe.waited(), probe.took(), probe.took().plus(suspected));
  }

  /** An arrow is left out where a path of others implies it. */
  @Test
  void theModulesDependOnEachOtherAsShown() throws IOException {
    var boxes = new TreeMap<String, Box>();
    for (var box : BOX.matcher(Files.readString(image("modules.svg"))).results().toList()) {
      var at = IntStream.rangeClosed(2, 5).map(i -> Integer.parseInt(box.group(i))).toArray();
      boxes.put(box.group(1), new Box(at[0], at[1], at[2], at[3]));
    }
    var uses = new TreeMap<String, List<String>>();
    for (var module : boxes.keySet()) {
      var pom =
          Files.readString(folder(module).resolve("pom.xml"))
              .replaceAll("</artifactId>\\s*<scope>test</scope>", "");
      uses.put(
          module,
          boxes.keySet().stream()
              .filter(other -> !other.equals(module) && pom.contains(">" + other + "</artifactId>"))
              .toList());
    }

    var arrows = new StringBuilder();
    uses.forEach((module, all) ->
        all.stream()
            .filter(used -> all.stream().noneMatch(other -> reaches(other, used, uses)))
            .forEach(used -> arrows.append(arrow(boxes.get(module), boxes.get(used)))));
    assertDrawn("modules.svg", arrows);
  }

  private static Path folder(String module) {
    return module.equals("memberlist-research") ? Path.of(".") : ROOT.resolve(module);
  }

  private static boolean reaches(String from, String to, Map<String, List<String>> uses) {
    return uses.get(from).stream().anyMatch(next -> next.equals(to) || reaches(next, to, uses));
  }

  private static String arrow(Box from, Box to) {
    int start = from.x + from.width / 2;
    int end = Math.max(to.x + 30, Math.min(start, to.x + to.width - 30));
    return "<path class=\"line\" d=\"M%s %s L%s %s\" stroke-width=\"1.6\" marker-end=\"url(#to)\"/>\n"
        .formatted((2 * start + end) / 3, from.y + from.height, end, to.y - 2);
  }

  private static Path image(String name) {
    return ROOT.resolve("docs/images").resolve(name);
  }

  private static void assertDrawn(String name, CharSequence elements) throws IOException {
    var group = "<g id=\"generated\">\n";
    var drawn = group + elements + "</g>";
    var svg = Files.readString(image(name));
    if ("write".equals(System.getProperty("docs"))) {
      Files.writeString(image(name), svg.replaceFirst("(?s)" + group + ".*?</g>", drawn));
    } else {
      assertThat(svg).as("run this test with -Ddocs=write").contains(drawn);
    }
  }
}
