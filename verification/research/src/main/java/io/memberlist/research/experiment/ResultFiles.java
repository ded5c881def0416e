package io.memberlist.research.experiment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes an experiment's results as CSV, Markdown and one SVG per chart. */
public final class ResultFiles {

  private ResultFiles() {}

  /**
   * Writes {@code E<k>.csv}, {@code E<k>.md} and the charts.
   *
   * @param outcomes the results of one experiment, one per variant; not empty
   * @param directory the output directory, created if missing
   */
  public static void write(List<ExperimentResult> outcomes, Path directory) throws IOException {
    var id = outcomes.getFirst().experiment().id();
    Files.createDirectories(directory);
    try (var csv = Files.newBufferedWriter(directory.resolve(id + ".csv"))) {
      Csv.write(outcomes, csv);
    }
    Files.writeString(directory.resolve(id + ".md"), Markdown.of(outcomes));
    for (var outcome : outcomes) {
      for (var plot : outcome.experiment().plots(outcome.results())) {
        var suffix = outcomes.size() > 1 ? "-" + outcome.results().variant() : "";
        Files.writeString(directory.resolve(plot.name() + suffix + ".svg"), Svg.of(plot));
      }
    }
  }

  /** Writes the verdicts of several experiments to {@code summary.md}. */
  public static void summarise(List<ExperimentResult> all, Path directory) throws IOException {
    var text = new StringBuilder("# Verdicts\n");
    for (var outcome : all) {
      text.append("\n## ").append(outcome.experiment().id()).append(", ");
      text.append(outcome.results().variant()).append("\n\n");
      text.append(Markdown.verdicts(outcome));
    }
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("summary.md"), text);
  }

  /** Returns the result's verdicts as a Markdown table. */
  public static String verdicts(ExperimentResult outcome) {
    return Markdown.verdicts(outcome);
  }
}
