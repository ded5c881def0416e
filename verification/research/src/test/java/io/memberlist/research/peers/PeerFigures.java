package io.memberlist.research.peers;

import io.memberlist.research.experiment.Plot;
import io.memberlist.research.experiment.Svg;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects the values of all rounds, and shows them as a table and a chart. */
final class PeerFigures {

  private record Series(Figure figure, Library library) {}

  private final Map<Series, Map<Integer, List<Double>>> values = new HashMap<>();

  synchronized void add(Figure figure, Library library, int members, double value) {
    var all = bySize(figure, library).computeIfAbsent(members, size -> new ArrayList<>());
    all.add(value);
    all.sort(null);
    System.out.println(figure + " " + library + " " + members + " " + value);
  }

  private Map<Integer, List<Double>> bySize(Figure figure, Library library) {
    return values.computeIfAbsent(new Series(figure, library), series -> new TreeMap<>());
  }

  /** Markdown with medians, and the range where it differs from them. */
  String table(EnumSet<Figure> figures) {
    var table = new StringBuilder("| |");
    for (var library : Library.values()) {
      table.append(' ').append(library.title).append(" |");
    }
    table.append("\n|---|").append("---|".repeat(Library.values().length));
    for (var figure : figures) {
      for (int members : figure.rows) {
        table.append("\n| ").append(figure.title.formatted(members)).append(" |");
        for (var library : Library.values()) {
          table
              .append(' ')
              .append(cell(bySize(figure, library).getOrDefault(members, List.of())))
              .append(" |");
        }
      }
    }
    return table.append('\n').toString();
  }

  private static String cell(List<Double> sorted) {
    if (sorted.isEmpty()) {
      return "not measured";
    }
    var least = rounded(sorted.get(0));
    var most = rounded(sorted.get(sorted.size() - 1));
    return rounded(median(sorted)) + (least.equals(most) ? "" : " (" + least + "–" + most + ")");
  }

  private static double median(List<Double> sorted) {
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  private static String rounded(double value) {
    var digits = new MathContext(value < 100 ? 2 : 3);
    return BigDecimal.valueOf(value).round(digits).stripTrailingZeros().toPlainString();
  }

  /** SVG of how the costs grow with the cluster. */
  String chart() {
    return Svg.grid(
        List.of(
            plot("Idle CPU of a member", "% of a core", false, Figure.CPU, Figure.CROWD_CPU),
            plot("Heap of a member", "KiB", false, Figure.HEAP, Figure.CROWD_HEAP),
            plot(
                "Idle traffic of a member",
                "bytes a second",
                false,
                Figure.TRAFFIC,
                Figure.CROWD_TRAFFIC),
            plot(
                "Until all know all",
                "seconds",
                true,
                Figure.CONVERGED,
                Figure.SIMULATED_CONVERGED)));
  }

  private Plot plot(String title, String unit, boolean logarithmic, Figure... figures) {
    var lines = new ArrayList<Plot.Line>();
    for (var figure : figures) {
      boolean simulated = figure != figures[0];
      for (var library : List.of(Library.OURS, Library.GO)) {
        var points = new ArrayList<double[]>();
        bySize(figure, library)
            .forEach((size, all) -> points.add(new double[] {size, median(all)}));
        lines.add(new Plot.Line(legend(figure, library), simulated, points));
      }
    }
    return new Plot(title, title, "members", unit, true, logarithmic, lines);
  }

  private static String legend(Figure figure, Library library) {
    return switch (figure) {
      case CROWD_CPU, CROWD_HEAP, CROWD_TRAFFIC ->
          (library == Library.GO ? "Go" : library.title) + ", simulated peers";
      case SIMULATED_CONVERGED ->
          (library == Library.GO ? "Go's protocol" : library.title) + ", simulated";
      default -> library.title;
    };
  }
}
