package io.memberlist.spring.internal.ui;

import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Tracks what was last sent to the pages of one view, in order to send only changes. */
final class ViewFeed {

  private final ViewRecorder recorder;
  private final MessageRates rates;
  private final PageStateReader.JsonCache jsonCache = new PageStateReader.JsonCache();
  private PageState last;
  private long lastEntry;
  private Map<String, Accusation> accusations = Map.of();

  private record Accusation(List<String> accusers, long millisLeft) {}

  ViewFeed(ViewRecorder recorder, MessageRates rates, PageState first) {
    this.recorder = recorder;
    this.rates = rates;
    last = first;
    lastEntry = recorder.lastSequence();
  }

  PageStateReader.JsonCache jsonCache() {
    return jsonCache;
  }

  MessageRates rates() {
    return rates;
  }

  /** Returns the data of a {@code log} event, or null if there are no new entries. */
  @Nullable String log(String view, long now) {
    var entries = recorder.since(lastEntry);
    if (entries.isEmpty()) {
      return null;
    }
    lastEntry = entries.getLast().number();
    return new JsonWriter()
        .object()
        .field("t", now)
        .name("e")
        .raw(LogEntry.json(entries, view))
        .endObject()
        .toString();
  }

  /** Records the accusers that have confirmed a suspicion since the last call. */
  void recordConfirmations(ClusterViews.View view, List<Node> nodes, long now) {
    var current = new LinkedHashMap<String, Accusation>();
    for (var node : nodes) {
      if (node.state() != NodeState.SUSPECT) {
        continue;
      }
      view.memberlist()
          .details(node.name())
          .ifPresent(details -> {
            var deadline = details.suspicionDeadline();
            if (deadline != null) {
              long left = Math.max(0, deadline.toEpochMilli() - now);
              current.put(node.name(), new Accusation(details.accusers(), left));
            }
          });
    }
    current.forEach((name, accusation) -> {
      var before = accusations.get(name);
      if (before == null) {
        recorder.suspicionTimeout(name, unconfirmedTimeoutMillis(view.memberlist()));
      } else {
        var added = new TreeSet<>(accusation.accusers());
        before.accusers().forEach(added::remove);
        added.forEach(
            by -> recorder.confirmed(name, by, before.millisLeft(), accusation.millisLeft()));
      }
    });
    accusations = current;
  }

  private static long unconfirmedTimeoutMillis(Memberlist memberlist) {
    var bounds = SuspicionBounds.of(memberlist.config(), memberlist.allNodes().size());
    return (bounds.confirmations() > 0 ? bounds.max() : bounds.min()).toMillis();
  }

  List<String> changedIncidents() {
    return recorder.changedIncidents();
  }

  /**
   * Returns the data of a {@code patch} event, or null if nothing changed. A stopped node keeps its
   * last members.
   */
  @Nullable String patch(PageState read, long now) {
    var current = read.members().isEmpty() ? new PageState(read.fields(), last.members()) : read;
    var patch = current.patch(last, now);
    last = current;
    return patch;
  }

  /** Returns the data of a {@code state} event, which is the last state sent plus the history. */
  String state(String view, long now) {
    var extraFields = new LinkedHashMap<String, String>();
    // Later entries follow in the next log event.
    var sent = recorder.since(0).stream().filter(entry -> entry.number() <= lastEntry).toList();
    extraFields.put("log", LogEntry.json(sent, view));
    extraFields.put("stories", "[" + String.join(",", recorder.allIncidents()) + "]");
    extraFields.put("series", rates.series());
    return last.state(now, extraFields);
  }
}
