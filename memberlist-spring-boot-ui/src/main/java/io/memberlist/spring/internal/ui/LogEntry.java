package io.memberlist.spring.internal.ui;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the timeline.
 *
 * @param number the sequence number within the view
 * @param at epoch milliseconds
 * @param kind {@code joined}, {@code failed} and so on
 * @param node the member concerned, or null
 * @param by the accusers of a suspected member
 * @param text an optional description for the reader
 */
record LogEntry(
    long number,
    long at,
    String kind,
    @Nullable String node,
    List<String> by,
    @Nullable String text) {

  private static final int MIN_MERGED_RUN = 4;

  /** Returns a JSON array in which long runs of the same kind are merged into one entry. */
  static String json(List<LogEntry> entries, String view) {
    var json = new JsonWriter().array();
    for (var run : runs(entries)) {
      if (run.size() < MIN_MERGED_RUN) {
        run.forEach(entry -> entry.write(json, view));
      } else {
        writeRun(json, run, view);
      }
    }
    return json.endArray().toString();
  }

  private static List<List<LogEntry>> runs(List<LogEntry> entries) {
    var runs = new ArrayList<List<LogEntry>>();
    for (var entry : entries) {
      var last = runs.isEmpty() ? null : runs.getLast();
      if (last != null && last.getFirst().mergesWith(entry)) {
        last.add(entry);
      } else {
        runs.add(new ArrayList<>(List.of(entry)));
      }
    }
    return runs;
  }

  /** An entry with a text of its own is never merged, because the text would be lost. */
  private boolean mergesWith(LogEntry next) {
    return kind.equals(next.kind) && next.node != null && text == null && next.text == null;
  }

  private static void writeRun(JsonWriter json, List<LogEntry> run, String view) {
    var first = run.getFirst();
    var last = run.getLast();
    json.object()
        .field("q", last.number)
        .field("t", last.at)
        .field("k", first.kind)
        .field("count", run.size())
        .field("first", first.node)
        .field("last", last.node)
        .field("view", view)
        .endObject();
  }

  private void write(JsonWriter json, String view) {
    json.object()
        .field("q", number)
        .field("t", at)
        .field("k", kind)
        .field("n", node)
        .field("text", text);
    if (!by.isEmpty()) {
      json.field("by", by);
    }
    json.field("view", view).endObject();
  }
}
