package io.memberlist.sample.demo;

import io.memberlist.Node;
import io.memberlist.spring.ui.ClusterViews;
import io.memberlist.spring.ui.Recorders;
import io.memberlist.spring.ui.ViewRecorder;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * How changes reach all nodes of this process: who knew first, who knew last, and who told whom.
 * Thread-safe.
 */
final class PropagationTracker {

  private static final long GIVE_UP_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Until then what a view has learned by itself has been told. */
  private static final long TOLD_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final int KEPT = 64;
  private static final int PAST = 20;

  private record Key(String node, String kind, long incarnation) {
    static Key of(ViewRecorder.Change change) {
      var node = change.node();
      return new Key(node.name(), change.kind(), node.incarnation());
    }
  }

  /** A change on its way: when each view learned of it. */
  private static final class Rumour {
    private final Key key;
    private final long first;
    private final long firstMillis;
    private final Map<String, Long> known = new LinkedHashMap<>();

    /** Views without a record of the member: they ignore that it has ended. */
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

    /** Whether that record says the same, or what came later. */
    boolean isIn(Node record) {
      boolean gone = record.state().deadOrLeft();
      return switch (key.kind()) {
        case "failed", "left" -> gone;
        case "joined", "updated", "refuted" -> !gone && record.incarnation() >= key.incarnation();
        default -> false;
      };
    }

    /** When the last one knew. */
    long lastMillis() {
      return firstMillis + tookMillis();
    }

    long tookMillis() {
      long last = known.values().stream().mapToLong(Long::longValue).max().orElse(first);
      return TimeUnit.NANOSECONDS.toMillis(last - first);
    }
  }

  private record Seen(String view, ViewRecorder.Change change) {}

  /**
   * Who looks at the moment.
   *
   * @param names of the views
   * @param cut groups that cannot reach each other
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
     * Those that can know the change: not the member it is about, none cut off from it, and nobody
     * who never heard of that member.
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
  private final Map<String, Long> killed = new ConcurrentHashMap<>();
  private final Map<Key, Rumour> rumours = new LinkedHashMap<>();
  private final Deque<Map<String, Object>> past = new ArrayDeque<>();
  private final PartitionRecoveryTimer recovery = new PartitionRecoveryTimer();
  private final GossipSenders senders;
  private @Nullable Map<String, Object> detection;

  /** Knows who sent a node what it received last. */
  interface GossipSenders {
    /**
     * Who told a node something.
     *
     * @param node that knew it at {@code nanos}
     * @param known who knew it, and since when
     * @return null if that cannot be said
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

  /** A node was ended without a goodbye, now. */
  void killed(String node) {
    killed.put(node, System.nanoTime());
  }

  /** A cut is healed, now: how long the groups need to find each other is measured. */
  void healed() {
    recovery.begin();
  }

  /** Fields of the page's state that only all views together know. */
  synchronized Map<String, Object> update(ClusterViews views, Recorders recorders) {
    views.views().stream()
        .flatMap(
            view ->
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
        .filter(rumour -> !overtaken(rumour))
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

  /** An accuser may say that it suspected a member after others have said that it failed. */
  private boolean overtaken(Rumour rumour) {
    var key = rumour.key;
    return key.kind().equals("suspected")
        && rumours.containsKey(new Key(key.node(), "failed", key.incarnation()));
  }

  private void take(String view, ViewRecorder.Change change) {
    if (change.kind().equals("reaped")) {
      return;
    }
    var key = Key.of(change);
    var rumour = rumours.get(key);
    if (rumour == null || rumour.done) {
      rumours.remove(key);
      rumour = new Rumour(key, change.nanos());
      rumours.put(key, rumour);
      if (rumours.size() > KEPT) {
        rumours.remove(rumours.keySet().iterator().next());
      }
    }
    rumour.known.putIfAbsent(view, change.nanos());
    if (key.kind().equals("failed")) {
      detected(change.node(), change.nanos());
    }
  }

  private void detected(Node node, long nanos) {
    var kill = killed.remove(node.name());
    if (kill != null) {
      long took = TimeUnit.NANOSECONDS.toMillis(nanos - kill);
      detection = Map.of("node", node.name(), "kind", "killed", "took", took);
    }
  }

  /**
   * A node whose record of the member says the same already learns nothing new: since a cut, say,
   * or because it never suspected a member that refutes. Without a record it does not learn of a
   * departure.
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

  /** Who told whom, and how many milliseconds after the first one knew. */
  private List<List<Object>> told(Rumour rumour) {
    return rumour.known.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(
            heard -> {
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
