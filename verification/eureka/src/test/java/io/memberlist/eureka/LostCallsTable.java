package io.memberlist.eureka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** The table of lost calls. Cells that a run does not measure keep their earlier values. */
final class LostCallsTable {

  /** The callers, in the order of their columns. */
  enum Column {
    PLAIN,
    RETRYING,
    EUREKA,
    TUNED
  }

  static final String UNKNOWN = "not measured";

  private static final String HEAD =
      "| | the starter | the starter, with retry | Eureka | Eureka, tuned |\n|---|---|---|---|---|\n";

  private final Map<Row, String[]> rows = new EnumMap<>(Row.class);

  /** Takes the earlier values from a text that contains such a table. */
  LostCallsTable(String earlier) {
    for (var row : Row.values()) {
      var start = "| " + row.title + " | ";
      var line = earlier.lines().filter(each -> each.startsWith(start)).findFirst();
      rows.put(
          row,
          line.map(each -> each.substring(start.length()).split(" \\| ?"))
              .orElse(Stream.of(Column.values()).map(column -> UNKNOWN).toArray(String[]::new)));
    }
  }

  synchronized void put(Row row, Registry registry, List<String> cells) {
    int column = registry == Registry.MEMBERS ? 0 : Column.valueOf(registry.name()).ordinal();
    for (var cell : cells) {
      rows.get(row)[column++] = cell;
    }
  }

  synchronized String cell(Row row, Column column) {
    return rows.get(row)[column.ordinal()];
  }

  /** Returns the count or time that a cell begins with, or NaN if it has not been measured. */
  double number(Row row, Column column) {
    var cell = cell(row, column);
    return cell.equals(UNKNOWN) ? Double.NaN : Double.parseDouble(cell.split("[+ ]", 2)[0]);
  }

  /** Shows the most common events first, which are measured last. */
  synchronized String markdown() {
    var lines = new StringBuilder();
    rows.forEach((row, cells) ->
        lines.insert(0, "| " + row.title + " | " + String.join(" | ", cells) + " |\n"));
    return HEAD + lines;
  }

  /** Returns the README's sentence. */
  String quotation() {
    return ("At %d calls a second without retries, a rolling restart"
            + " [loses](docs/reference/figures.md#lost-calls) %.0f calls, against %.0f with Eureka and %.0f"
            + " with a tuned Eureka.")
        .formatted(
            Fleet.CALLS_PER_SECOND,
            number(Row.ROLLING, Column.PLAIN),
            number(Row.ROLLING, Column.EUREKA),
            number(Row.ROLLING, Column.TUNED));
  }

  /** Replaces what stands between the marks of a page. */
  static void write(Path page, String text) throws IOException {
    var marked = "(?s)(?<=<!-- lost-calls -->).*(?=<!-- /lost-calls -->)";
    Files.writeString(
        page, Files.readString(page).replaceFirst(marked, Matcher.quoteReplacement(text)));
  }
}
