package io.memberlist.spring.ui;

import io.memberlist.ConflictDelegate;
import io.memberlist.EventDelegate;
import io.memberlist.JoinResult;
import io.memberlist.Node;
import io.memberlist.NodeState;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers what one node was told of its cluster, bounded, also while nobody watches: the first
 * visitor wants to see the past. Thread-safe.
 */
public final class ViewRecorder implements EventDelegate, ConflictDelegate {

  private static final int MAX_ENTRIES = 100;

  /** Of these there may be many at once, which push nothing else out. */
  private static final Set<String> ROUTINE = Set.of("joined", "updated", "reaped", "event");

  private final Clock clock;
  private final Deque<LogEntry> entries = new ArrayDeque<>();
  private final IncidentTracker incidents = new IncidentTracker();
  private final FlappingDetector flapping = new FlappingDetector();
  private final Deque<Change> changes = new ArrayDeque<>();
  private long sequence;

  /**
   * A change of a member as this view learned of it.
   *
   * @param node the member then
   * @param kind as in the time line
   * @param nanos of the process's monotonic clock
   */
  public record Change(Node node, String kind, long nanos) {}

  /** A recorder that has seen nothing. */
  public ViewRecorder() {
    this(Clock.systemUTC());
  }

  ViewRecorder(Clock clock) {
    this.clock = clock;
  }

  @Override
  public void notifyJoin(Node node) {
    add("joined", node, List.of());
  }

  @Override
  public void notifyLeave(Node node) {
    add(node.state() == NodeState.DEAD ? "failed" : "left", node, List.of());
  }

  @Override
  public void notifyUpdate(Node node) {
    add("updated", node, List.of());
  }

  @Override
  public void notifySuspect(Node node, List<String> accusers) {
    add("suspected", node, accusers);
  }

  @Override
  public void notifyRecover(Node node) {
    add("refuted", node, List.of());
  }

  @Override
  public void notifyReap(Node node) {
    add("reaped", node, List.of());
  }

  @Override
  public void notifyConflict(Node existing, Node other) {
    add("conflict", existing, List.of());
  }

  @Override
  public void notifyRejoin(JoinResult result) {
    note("joined-cluster", null, "Reconnected to " + result.others() + " of the missing members");
  }

  private synchronized void add(String kind, Node node, List<String> by) {
    long now = clock.millis();
    append(new LogEntry(++sequence, now, kind, node.name(), by, null));
    incidents.onEvent(kind, node, by, now);
    if (kind.equals("suspected")) {
      flapping.suspected(node.name(), now);
    }
    changes.addLast(new Change(node, kind, System.nanoTime()));
    if (changes.size() > MAX_ENTRIES) {
      changes.removeFirst(); // nobody watches
    }
  }

  /**
   * Adds an entry that is no event of the library, such as a command somebody gave.
   *
   * @param kind one word, by which the page groups and filters entries
   * @param node whom it is about; null if about nobody
   * @param text for people
   */
  public synchronized void note(String kind, @Nullable String node, @Nullable String text) {
    long now = clock.millis();
    append(new LogEntry(++sequence, now, kind, node, List.of(), text));
    if (kind.equals("control") && node != null) {
      incidents.control(node, text == null ? "" : text, now);
    }
  }

  private void append(LogEntry entry) {
    entries.addLast(entry);
    if (entries.size() > MAX_ENTRIES) {
      long routine = entries.stream().filter(ViewRecorder::isRoutine).count();
      if (routine > MAX_ENTRIES / 2) {
        entries.remove(entries.stream().filter(ViewRecorder::isRoutine).findFirst().orElseThrow());
      } else {
        entries.removeFirst();
      }
    }
  }

  private static boolean isRoutine(LogEntry entry) {
    return ROUTINE.contains(entry.kind());
  }

  synchronized void network(String text) {
    note("control", null, text);
    incidents.network(text, clock.millis());
  }

  /** Who is missing still; an incident is over when nobody in it is. */
  synchronized void missing(Set<String> names) {
    incidents.missing(names, clock.millis());
  }

  /** Members that were suspected several times in the last minute, and how often. */
  synchronized Map<String, Object> flapping() {
    return flapping.counts(clock.millis());
  }

  /** More accusers than before were seen in the table. */
  synchronized void confirmed(String node, String by, long fromMillis, long toMillis) {
    incidents.confirmed(node, by, fromMillis, toMillis, clock.millis());
  }

  /** How long a suspicion that has just begun will last if nobody confirms it. */
  synchronized void suspicionTimeout(String node, long millis) {
    incidents.amend(node, "ms", millis);
  }

  /** A probe was not answered by anybody. */
  synchronized void unanswered(TrafficMonitor.FailedProbe failure) {
    incidents.unanswered(failure.by(), failure.trace(), failure.end());
  }

  /**
   * Adds to an incident that everybody knows what happened to that member.
   *
   * @param details of the step, such as {@code last}, who heard last, and {@code ms}, how long it
   *     took
   * @param atMillis when the last one heard of it, perhaps a while ago
   */
  public synchronized void everybodyKnows(String node, Map<String, ?> details, long atMillis) {
    incidents.everybodyKnows(node, details, atMillis);
  }

  /**
   * Adds to the last suspicion of that member how the others heard of it.
   *
   * @param told for each who told it, who heard it, and how many milliseconds after the first
   */
  public synchronized void told(String node, List<?> told) {
    incidents.amend(node, "told", told);
  }

  synchronized List<LogEntry> since(long seen) {
    return entries.stream().filter(entry -> entry.number() > seen).toList();
  }

  synchronized long lastSequence() {
    return sequence;
  }

  /** Stories that changed since the last call, as JSON. */
  synchronized List<String> changedIncidents() {
    return incidents.changed();
  }

  synchronized List<String> allIncidents() {
    return incidents.all();
  }

  /** Changes since the last call, for who measures how they spread. */
  public synchronized List<Change> drainChanges() {
    var drained = List.copyOf(changes);
    changes.clear();
    return drained;
  }
}
