package io.memberlist.spring.internal.ui;

import io.memberlist.ConflictDelegate;
import io.memberlist.EventDelegate;
import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.NodeDetails;
import io.memberlist.NodeState;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records the recent events of one node, even while no page is open, so that the first visitor sees
 * the history. Thread-safe.
 */
public final class ViewRecorder implements EventDelegate, ConflictDelegate {

  private static final int MAX_ENTRIES = 100;

  /** These kinds come in bursts, which must not evict more important entries. */
  private static final Set<String> ROUTINE =
      Set.of("joined", "updated", "reaped", "event", "shards");

  private final Clock clock;
  private final Deque<LogEntry> entries = new ArrayDeque<>();
  private final IncidentTracker incidents = new IncidentTracker();
  private final FlappingDetector flapping = new FlappingDetector();
  private final ShardMoves shardMoves = new ShardMoves();
  private final Deque<Change> changes = new ArrayDeque<>();
  private long sequence;

  /**
   * A node that is being killed still has its suspicions, but they say nothing about the others.
   */
  private boolean stopped;

  private volatile Function<String, Optional<Instant>> lastAnswer = _ -> Optional.empty();

  /**
   * A membership change as this node saw it.
   *
   * @param node the member after the change
   * @param kind the kind of the timeline entry
   * @param nanos the {@link System#nanoTime()} of the change
   */
  public record Change(Node node, String kind, long nanos) {}

  /** Creates an empty recorder. */
  public ViewRecorder() {
    this(Clock.systemUTC());
  }

  ViewRecorder(Clock clock) {
    this.clock = clock;
  }

  /** Names the node whose events arrive here, so that a failure can be timed. */
  public ViewRecorder listeningTo(Supplier<Memberlist> node) {
    lastAnswer = member -> node.get().details(member).map(NodeDetails::lastAck);
    return this;
  }

  @Override
  public void notifyJoin(Node node) {
    add("joined", node, List.of());
  }

  @Override
  public void notifyLeave(Node node) {
    if (node.state() == NodeState.DEAD) {
      failed(node, lastAnswer.apply(node.name()));
    } else {
      add("left", node, List.of());
    }
  }

  /** Keeps the time of the last answer, which the node drops long before it gives the member up. */
  private synchronized void failed(Node node, Optional<Instant> heard) {
    add("failed", node, List.of());
    heard.ifPresent(time -> incidents.amend("failed", node.name(), "heard", time.toEpochMilli()));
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
    if (stopped) {
      return;
    }
    long now = clock.millis();
    append(new LogEntry(++sequence, now, kind, node.name(), by, null));
    incidents.onEvent(kind, node, by, now);
    if (kind.equals("suspected")) {
      flapping.suspected(node.name(), now);
    }
    changes.addLast(new Change(node, kind, System.nanoTime()));
    if (changes.size() > MAX_ENTRIES) {
      changes.removeFirst(); // nobody is draining the changes
    }
  }

  /**
   * Adds a timeline entry that is not a membership event, such as a user's command.
   *
   * @param kind one word, by which the page groups and filters entries
   * @param node the member concerned, or null
   * @param text a description for the reader
   */
  public synchronized void note(String kind, @Nullable String node, @Nullable String text) {
    if (!stopped) {
      append(new LogEntry(++sequence, clock.millis(), kind, node, List.of(), text));
    }
  }

  /** Adds an entry for the shards that have changed their owner since the last call. */
  public synchronized void shards(List<ShardTable> tables) {
    shardMoves.since(tables).forEach(sentence -> note("shards", null, sentence));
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

  synchronized void harm(@Nullable String node, String text) {
    if (concerns(node)) {
      note("control", node, text);
      incidents.harm(node, text, clock.millis());
    }
  }

  synchronized void repair(@Nullable String node, String text) {
    if (concerns(node)) {
      note("control", node, text);
      incidents.repair(node, text, clock.millis());
    }
  }

  /** A stopped node misses what happens to other members, but may restart while a cut lasts. */
  private boolean concerns(@Nullable String node) {
    return !stopped || node == null;
  }

  /** Records the command that stops this view's own node, and no events from then on. */
  synchronized void stop(String self, String text) {
    incidents.abandon();
    harm(self, text);
    stopped = true;
  }

  /** Records the command that has restarted this view's own node. */
  synchronized void restart(String self, String text) {
    stopped = false;
    repair(self, text);
    incidents.restarted(self, clock.millis());
  }

  /** Ends the incidents of failed members that are neither missing any longer nor back. */
  synchronized void expected(Set<String> names) {
    incidents.expected(names, clock.millis());
  }

  /** Returns the number of suspicions in the last minute for each flapping member. */
  synchronized Map<String, Object> flapping() {
    return flapping.counts(clock.millis());
  }

  /** Records that another member has confirmed a suspicion and shortened its timeout. */
  synchronized void confirmed(String node, String by, long fromMillis, long toMillis) {
    incidents.confirmed(node, by, fromMillis, toMillis, clock.millis());
  }

  /** Records how long a new suspicion lasts if nobody confirms it. */
  synchronized void suspicionTimeout(String node, long millis) {
    incidents.amend("suspected", node, "ms", millis);
  }

  /** Records a probe that was answered neither directly nor indirectly. */
  synchronized void unanswered(TrafficMonitor.FailedProbe failure) {
    incidents.unanswered(failure.by(), failure.trace(), failure.end());
  }

  /**
   * Records that all members have learned of a failure or leave.
   *
   * @param details fields of the step, such as {@code last}, the last member to learn, and {@code
   *     ms}, how long that took
   * @param atMillis when the last member learned of it
   */
  public synchronized void everybodyKnows(String node, Map<String, ?> details, long atMillis) {
    incidents.everybodyKnows(node, details, atMillis);
  }

  /**
   * Records how the latest suspicion of a member spread.
   *
   * @param told for each message, its sender, its receiver, and the milliseconds since the first
   */
  public synchronized void told(String node, List<?> told) {
    incidents.amend("suspected", node, "told", told);
  }

  synchronized List<LogEntry> since(long seen) {
    return entries.stream().filter(entry -> entry.number() > seen).toList();
  }

  synchronized long lastSequence() {
    return sequence;
  }

  /** Returns the incidents that changed since the last call, as JSON. */
  synchronized List<String> changedIncidents() {
    return incidents.changed();
  }

  synchronized List<String> allIncidents() {
    return incidents.all();
  }

  /** Returns and removes the recorded changes, for measuring how fast they spread. */
  public synchronized List<Change> drainChanges() {
    var drained = List.copyOf(changes);
    changes.clear();
    return drained;
  }
}
