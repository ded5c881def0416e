package io.memberlist.eureka;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.eureka.LostCallsTable.Column;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Counts the calls that faults cost with the starter and with Eureka. Timers decide the counts, so
 * the registries are measured at the same time. {@code -Drows=kill,rolling} and {@code
 * -Dregistries=members,tuned} repeat a part, and {@code -Ddocs=write} updates the pages. Another
 * {@code -Dwindow}, in seconds, makes a dry run, whose results are not kept.
 */
class LostCallsBenchmark {

  private static final int WINDOW_SECONDS = 30;
  private static final Path FIGURES = Path.of("../../docs/reference/figures.md");

  /** Saved after every row, so that an interrupted run is not in vain. */
  private static final Path KEPT = Path.of("target/lost-calls.md");

  private final Duration window = Duration.ofSeconds(Integer.getInteger("window", WINDOW_SECONDS));
  private final boolean dryRun = window.toSeconds() != WINDOW_SECONDS;
  private final List<Row> rows = chosen("rows", Row.values());

  private static <E extends Enum<E>> List<E> chosen(String property, E[] all) {
    var names = System.getProperty(property, "").toUpperCase(Locale.ROOT);
    var known = Stream.of(all).map(Enum::name).toList();
    if (names.isEmpty()) {
      return List.of(all);
    }
    var wanted = names.equals("NONE") ? List.<String>of() : List.of(names.split(","));
    assertThat(known).as("the values of -D" + property).containsAll(wanted);
    return Stream.of(all).filter(each -> wanted.contains(each.name())).toList();
  }

  @Test
  void compare() throws Exception {
    var table =
        new LostCallsTable(dryRun ? "" : Files.readString(Files.exists(KEPT) ? KEPT : FIGURES));
    var runs = new ArrayList<Callable<Void>>();
    for (var registry :
        rows.isEmpty() ? List.<Registry>of() : chosen("registries", Registry.values())) {
      runs.add(() -> measure(registry, table));
    }
    var threads = Executors.newCachedThreadPool();
    var ended = threads.invokeAll(runs);
    threads.shutdown();

    System.out.println(table.markdown());
    if (!dryRun && "write".equals(System.getProperty("docs"))) {
      LostCallsTable.write(FIGURES, "\n\n" + table.markdown() + "\n");
      if (!table.quotation().contains("NaN")) {
        LostCallsTable.write(Path.of("../../README.md"), table.quotation());
      }
    }
    for (var run : ended) {
      run.get();
    }
    assertPromises(table);
  }

  private Void measure(Registry registry, LostCallsTable table) throws Exception {
    try (var fleet = new Fleet(registry)) {
      fleet.start();
      var trial = new Trial(fleet, window);
      var firstCall = trial.measure(Row.NEW); // Every other row needs the third instance.
      var before = Row.NEW;
      for (var row : rows) {
        trial.recover(before);
        var cells = row == Row.NEW ? firstCall : trial.measure(row);
        System.out.printf("%tT %s, %s: %s%n", System.currentTimeMillis(), registry, row, cells);
        table.put(row, registry, cells);
        keep(table);
        before = row;
      }
    }
    return null;
  }

  private synchronized void keep(LostCallsTable table) throws IOException {
    if (!dryRun) {
      Files.writeString(KEPT, table.markdown());
    }
  }

  /** A cell that has not been measured is NaN, for which no comparison holds. */
  private void assertPromises(LostCallsTable table) {
    assertThat(rows)
        .as("rows in which the client with retry has lost calls")
        .noneMatch(row -> row != Row.NEW && table.number(row, Column.RETRYING) > 0);
    assertThat(rows)
        .as("rows in which the plain client is worse than with a tuned Eureka")
        .filteredOn(row -> row != Row.BLOCKED) // Without a time-out, no registry can tell.
        .noneMatch(row -> table.number(row, Column.PLAIN) > table.number(row, Column.TUNED));
  }
}
