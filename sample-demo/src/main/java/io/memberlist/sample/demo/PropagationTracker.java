package io.memberlist.sample.demo;

import io.memberlist.Node;
import io.memberlist.spring.internal.ui.ClusterViews;
import io.memberlist.spring.internal.ui.Recorders;
import io.memberlist.spring.internal.ui.ViewRecorder;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how membership changes spread among the nodes of this process: when each node learned of a
 * change, and from whom. Thread-safe.
 */
final class PropagationTracker {

  private static final long GIVE_UP_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** How long to wait for nodes to report a change before checking their member lists directly. */
  private static final long TOLD_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final int KEPT = 64;
  private static final int PAST = 20;

  private record Key(String node, String kind, long incarnation) {
    static Key of(ViewRecorder.Change change) {
      var node = change.node();
      return new Key(node.name(), change.kind(), node.incarnation());
    }
  }

  /** A membership change, and when each node learned of it. */
  private static final class Rumour {
    private final Key key;
    private final long first;
    private final long firstMillis;
    private final Map<String, Long> known = new LinkedHashMap<>();

    /** The nodes that do not know the member, and so ignore its failure or leave. */
    private final Set<String> unaware = new HashSet<>();

    private boolean done;

    Rumour(Key key, long first) {
      this.key = key;
      this.first = first;
      firstMillis =
          System.currentTimeMillis() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - first);
    }

    String what() {
      return key.node() + " " + key.kind();
    }

    boolean isDeparture() {
      return key.kind().equals("failed") || key.kind().equals("left");
    }

    /**
     * Returns whether the member's record already reflects this change. Always returns false for a
     * suspicion.
     */
    boolean isIn(Node record) {
      boolean gone = record.state().deadOrLeft();
      return switch (key.kind()) {
        case "failed", "left" -> gone;
        case "joined", "updated", "refuted" -> !gone && record.incarnation() >= key.incarnation();
        default -> false;
      };
    }

    /** Returns whether the first node to report it was the last to learn it, as after a heal. */
    boolean isOldNews() {
      return known.size() > 1 && known.values().stream().allMatch(nanos -> nanos == first);
    }

    /** Returns when the last node learned of the change, in epoch milliseconds. */
    long lastMillis() {
      return firstMillis + tookMillis();
    }

    long tookMillis() {
      long last = known.values().stream().mapToLong(Long::longValue).max().orElse(first);
      return TimeUnit.NANOSECONDS.toMillis(last - first);
    }
  }

  /** The time for which a visitor has made nodes unreachable. It has no end while it lasts. */
  private record Outage(String kind, long from, @Nullable Long until) {
    Outage endAt(long nanos) {
      return until == null ? new Outage(kind, from, nanos) : this;
    }

    boolean includes(long nanos) {
      return nanos - from >= 0 && (until == null || until - nanos >= 0);
    }
  }

  private record Seen(String view, ViewRecorder.Change change) {}

  /**
   * The nodes that are neither paused nor stopped.
   *
   * @param names the names of those nodes
   * @param cut the groups of the current partition, if any
   */
  private record Observers(List<String> names, List<List<String>> cut) {
    static Observers of(ClusterViews views) {
      var names =
          views.views().stream()
              .filter(ClusterViews.View::observing)
              .map(ClusterViews.View::name)
              .toList();
      return new Observers(names, views.cut());
    }

    /**
     * Returns the nodes that can learn of the change. This excludes the member concerned, nodes
     * unaware of that member, and nodes partitioned from the first node that knew.
     */
    List<String> reachable(Rumour rumour) {
      var origin = rumour.known.keySet().iterator().next();
      return names.stream()
          .filter(name -> !name.equals(rumour.key.node()) && !rumour.unaware.contains(name))
          .filter(name -> !separated(origin, name))
          .toList();
    }

    private boolean separated(String one, String other) {
      return cut.stream().anyMatch(group -> group.contains(one) && !group.contains(other))
          && cut.stream().anyMatch(group -> group.contains(other));
    }
  }

  private final LongSupplier nanoTime;
  private final Map<String, Outage> kills = new HashMap<>();
  private @Nullable Outage cut;
  private final Map<Key, Rumour> rumours = new LinkedHashMap<>();
  private final Deque<Map<String, Object>> past = new ArrayDeque<>();
  private final PartitionRecoveryTimer recovery = new PartitionRecoveryTimer();
  private final Arrivals arrivals = new Arrivals();
  private final GossipSenders senders;
  private @Nullable Map<String, Object> detection;

  /** Finds out which node gossiped a change to another. */
  interface GossipSenders {
    /**
     * Returns the node that told {@code node} about a change, or null if unknown.
     *
     * @param nanos when {@code node} learned of the change
     * @param known when each node learned of it, by name
     */
    @Nullable String of(String node, long nanos, Map<String, Long> known);
  }

  PropagationTracker(GossipSenders senders) {
    this(senders, System::nanoTime);
  }

  PropagationTracker(GossipSenders senders, LongSupplier nanoTime) {
    this.senders = senders;
    this.nanoTime = nanoTime;
  }

  /** Records when a node was killed, to measure how long detection takes. */
  synchronized void killed(String node) {
    kills.put(node, new Outage("killed", nanoTime.getAsLong(), null));
  }

  /** Records that a node runs again, so that a later failure is not put down to its kill. */
  synchronized void restarted(String node) {
    kills.computeIfPresent(node, (name, kill) -> kill.endAt(nanoTime.getAsLong()));
    arrivals.restarted(node, nanoTime.getAsLong());
  }

  /** Records when the network was cut, to measure how long detection takes. */
  synchronized void cut() {
    cut = new Outage("cut", nanoTime.getAsLong(), null);
  }

  /** Starts timing the recovery from a partition. */
  synchronized void healed() {
    cut = cut == null ? null : cut.endAt(nanoTime.getAsLong());
    recovery.begin();
  }

  /** Processes new changes, and returns the page's fields that combine data from all nodes. */
  synchronized Map<String, Object> update(ClusterViews views, Recorders recorders) {
    views.views().stream()
        .flatMap(view ->
            recorders.of(view.name()).drainChanges().stream()
                .map(change -> new Seen(view.name(), change)))
        .sorted(Comparator.comparingLong(seen -> seen.change().nanos()))
        .forEach(seen -> take(seen.view(), seen.change()));
    var observers = Observers.of(views);
    rumours.values().stream()
        .filter(rumour -> !rumour.done && nanoTime.getAsLong() - rumour.first > TOLD_NANOS)
        .forEach(rumour -> settle(rumour, views));
    rumours.values().forEach(rumour -> finish(rumour, observers, recorders));
    var described = new LinkedHashMap<String, Object>(Agreement.fields(views));
    rumours.values().stream()
        .filter(rumour -> !overtaken(rumour) && !rumour.isOldNews())
        .max(Comparator.comparingLong(rumour -> rumour.first))
        .ifPresent(latest -> described.put("spread", describe(latest, observers)));
    if (detection != null) {
      described.put("detection", detection);
    }
    described.put("spreads", List.copyOf(past));
    var merged = recovery.poll(views);
    if (merged != null) {
      recorders.note("joined-cluster", null, merged);
    }
    return described;
  }

  /**
   * Returns whether the rumour suspects a member that is already reported as failed at that
   * incarnation. The two reports can arrive in either order.
   */
  private boolean overtaken(Rumour rumour) {
    var key = rumour.key;
    return key.kind().equals("suspected")
        && rumours.containsKey(new Key(key.node(), "failed", key.incarnation()));
  }

  private void take(String view, ViewRecorder.Change change) {
    var key = Key.of(change);
    if (key.kind().equals("reaped")
        || (key.kind().equals("joined") && !arrivals.isNews(view, key.node(), change.nanos()))) {
      return;
    }
    var rumour = rumours.get(key);
    if (rumour == null || rumour.done) {
      if (key.kind().equals("failed")) {
        detected(key.node(), change.nanos());
      }
      rumours.remove(key);
      rumour = new Rumour(key, change.nanos());
      rumours.put(key, rumour);
      if (rumours.size() > KEPT) {
        rumours.remove(rumours.keySet().iterator().next());
      }
    }
    rumour.known.putIfAbsent(view, change.nanos());
  }

  /** Measures the first failure that a kill or a cut has caused. */
  private void detected(String node, long nanos) {
    var outage = kills.remove(node);
    if ((outage == null || !outage.includes(nanos)) && cut != null && cut.includes(nanos)) {
      outage = cut;
      cut = null;
    }
    if (outage != null && outage.includes(nanos)) {
      long took = TimeUnit.NANOSECONDS.toMillis(nanos - outage.from());
      detection = Map.of("node", node, "kind", outage.kind(), "took", took);
    }
  }

  /**
   * Stops waiting for nodes that will never report the change:
   *
   * <ul>
   *   <li>nodes whose member list already reflects it, such as a node that had declared the member
   *       failed during a partition, or that never suspected a member that now refutes
   *   <li>for a failure or leave, nodes that do not know the member
   * </ul>
   */
  private static void settle(Rumour rumour, ClusterViews views) {
    rumour.unaware.clear();
    for (var view : views.views()) {
      var record = view.memberlist().node(rumour.key.node());
      if (record.isEmpty()) {
        if (rumour.isDeparture()) {
          rumour.unaware.add(view.name());
        }
      } else if (rumour.isIn(record.get())) {
        rumour.known.putIfAbsent(view.name(), rumour.first);
      }
    }
    rumour.unaware.removeAll(rumour.known.keySet());
  }

  private void finish(Rumour rumour, Observers observers, Recorders recorders) {
    if (rumour.done) {
      return;
    }
    var reachable = observers.reachable(rumour);
    if (rumour.known.keySet().containsAll(reachable)) {
      rumour.done = true;
      remember(rumour);
      tell(rumour, reachable, recorders);
    } else if (nanoTime.getAsLong() - rumour.first > GIVE_UP_NANOS) {
      rumour.done = true;
    }
  }

  private void remember(Rumour rumour) {
    if (rumour.isOldNews()) {
      return;
    }
    past.addLast(
        Map.of("what", rumour.what(), "at", rumour.firstMillis, "took", rumour.tookMillis()));
    if (past.size() > PAST) {
      past.removeFirst();
    }
  }

  private void tell(Rumour rumour, List<String> observers, Recorders recorders) {
    if (rumour.key.kind().equals("suspected")) {
      observers.forEach(view -> recorders.of(view).told(rumour.key.node(), told(rumour)));
    }
    if (!rumour.isDeparture()) {
      return;
    }
    var last = rumour.known.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
    var details = new LinkedHashMap<String, Object>();
    details.put("last", last.getKey());
    details.put("ms", rumour.tookMillis());
    details.put("told", told(rumour));
    observers.forEach(
        view -> recorders.of(view).everybodyKnows(rumour.key.node(), details, rumour.lastMillis()));
  }

  /**
   * Returns one [sender, receiver, delay] entry per node that learned of the change. The delay is
   * in milliseconds since the first node knew.
   */
  private List<List<Object>> told(Rumour rumour) {
    return rumour.known.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(heard -> {
          var by = senders.of(heard.getKey(), heard.getValue(), rumour.known);
          long after = TimeUnit.NANOSECONDS.toMillis(heard.getValue() - rumour.first);
          return List.<Object>of(by == null ? "" : by, heard.getKey(), after);
        })
        .toList();
  }

  private static Map<String, Object> describe(Rumour rumour, Observers observers) {
    var reachable = observers.reachable(rumour);
    var known = rumour.known.keySet().stream().filter(reachable::contains).toList();
    var described = new LinkedHashMap<String, Object>();
    described.put("what", rumour.what());
    described.put("at", rumour.firstMillis);
    described.put("known", known);
    described.put("of", reachable.size());
    if (known.size() == reachable.size()) {
      described.put("took", rumour.tookMillis());
    } else if (rumour.done) {
      described.put("missing", reachable.stream().filter(name -> !known.contains(name)).toList());
    }
    return described;
  }
}
