package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Run;
import io.memberlist.cluster.internal.coordinator.CoordinatorMessage.Status;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Remembers for each job the latest scheduled run that an instance has said it is starting or
 * skipping, so that neither it nor an earlier one is run again. A run that lies far in the future,
 * because a clock is ahead, does not block earlier ones.
 *
 * <p>Beyond {@link #MOST_JOBS} names, runs that ended more than the maximum lateness ago are
 * forgotten. Younger ones stay, so no new name may run while there are {@link #MOST_NAMES}.
 */
final class RunHistory {

  static final int MOST_JOBS = 1000;

  static final int MOST_NAMES = 10_000;

  private static final int MOST_IN_A_SERIES = 64;

  /** A run, and the local monotonic time at which it was announced or ended. */
  private record Entry(Run run, long at) {}

  private final Channel channel;
  private final Candidates candidates;
  private final Clocks clocks;
  private final long latenessNanos;

  /** Is synchronized for {@link #hasRoomFor}. No other thread changes it. */
  private final Map<String, Entry> runs = Collections.synchronizedMap(new LinkedHashMap<>());

  /**
   * For each job, the scheduled times of the latest consecutive runs that this instance told its
   * peers it was starting or skipping. A job's entry is removed when a run by another instance is
   * recorded.
   */
  private final Map<String, TreeSet<Long>> series = new HashMap<>();

  private boolean warned;

  RunHistory(Channel channel, Candidates candidates, Clocks clocks, long latenessNanos) {
    this.channel = channel;
    this.candidates = candidates;
    this.clocks = clocks;
    this.latenessNanos = latenessNanos;
  }

  /** Returns whether a run of the job can be remembered. May be called from any thread. */
  boolean hasRoomFor(String job) {
    return runs.size() < MOST_NAMES || runs.containsKey(job);
  }

  void forgetOld() {
    long now = channel.nanoTime();
    for (var each = runs.values().iterator(); runs.size() > MOST_JOBS && each.hasNext(); ) {
      var entry = each.next();
      if (now - entry.at > latenessNanos && !mayGoOn(entry.run)) {
        each.remove();
        series.remove(entry.run.job());
      }
    }
  }

  private boolean mayGoOn(Run run) {
    return !run.ended()
        && (run.startId() == candidates.startId()
            || candidates.any(
                peer -> peer.status != null && peer.status.startId() == run.startId()));
  }

  /**
   * Returns the job's latest run if it was scheduled for {@code due} or later, and otherwise null.
   * A later run is ignored if it lies far in the future, because it comes from a wrong clock.
   */
  @Nullable Run covering(String job, long due) {
    var run = latest(job);
    if (run == null || run.due() < due) {
      return null;
    }
    return run.due() > due && clocks.isEarly(run.due()) ? null : run;
  }

  /**
   * Returns whether the given run must not start, because an instance has already said that it is
   * starting or skipping that run or a later one of the same job. This instance's own notice or
   * request for the given run does not count.
   */
  boolean ranElsewhere(DueTime time) {
    var run = covering(time.job, time.due);
    return run != null && !run.equals(time.announced) && !run.equals(time.request);
  }

  /**
   * Returns whether this instance has told its peers that it was starting or skipping both an
   * earlier and a later run of the job, but not the given one.
   */
  boolean passedOver(DueTime time) {
    var own = series.get(time.job);
    return own != null
        && own.first() < time.due
        && time.due < own.last()
        && !own.contains(time.due);
  }

  /** Records a scheduled run that this instance tells its peers it is starting or skipping. */
  void addOwn(Run run) {
    var own = series.getOrDefault(run.job(), new TreeSet<>());
    put(run, 0);
    own.tailSet(run.due()).clear(); // Later entries are from before the clock was set back.
    own.add(run.due());
    if (own.size() > MOST_IN_A_SERIES) {
      own.pollFirst();
    }
    series.put(run.job(), own);
  }

  /** Records that a run has ended or is given up, and tells the peers. */
  void announceEnd(Run run) {
    add(run.end());
    candidates.tell(run.end());
  }

  boolean isRunning(String job) {
    var run = latest(job);
    return run != null && !run.ended();
  }

  @Nullable Run latest(String job) {
    var entry = runs.get(job);
    return entry == null ? null : entry.run;
  }

  boolean knows(String job) {
    return runs.containsKey(job);
  }

  /**
   * Records that a peer is about to start a run, and returns true. Returns false instead if that
   * conflicts with another known run of the job, scheduled for the same or a later time.
   *
   * @param clockIsBehind whether the peer's clock is behind, in which case a known run for a later
   *     time is no conflict
   */
  boolean announced(Run run, boolean clockIsBehind) {
    var known = covering(run.job(), run.due());
    if (known == null || (clockIsBehind && known.due() > run.due())) {
      put(run, 0);
      return true;
    }
    return known.equals(run);
  }

  /**
   * Stores a run as the latest of its job, if it is scheduled later than the stored run or reports
   * the stored run's end. As an exception, a run with a plausible time always wins over one far in
   * the future, which comes from a wrong clock. Otherwise the plausible run could be repeated.
   */
  void add(Run run) {
    add(run, 0);
  }

  private void add(Run run, long ageNanos) {
    var known = latest(run.job());
    if (known == null || replaces(run, known)) {
      put(run, ageNanos);
    }
  }

  /**
   * Stores the runs of a status. They keep their ages, or names that are passed from instance to
   * instance would never grow old.
   */
  void heard(Status status) {
    var ages = status.runAgesNanos().iterator();
    status.runs().forEach(run -> add(run, ages.hasNext() ? Math.max(0, ages.next()) : 0));
  }

  private boolean replaces(Run run, Run known) {
    if (run.due() == known.due()) {
      return run.ended() && !known.ended();
    }
    boolean early = clocks.isEarly(run.due());
    return early == clocks.isEarly(known.due()) ? run.due() > known.due() : !early;
  }

  private void put(Run run, long ageNanos) {
    var before = runs.remove(run.job());
    if (before != null && before.run.startId() != run.startId()) {
      series.remove(run.job());
    }
    runs.put(run.job(), new Entry(run, channel.nanoTime() - ageNanos));
    // Added jobs are never refused, and other instances may have admitted other names.
    if (runs.size() > MOST_NAMES + MOST_JOBS) {
      var oldest = runs.keySet().iterator().next();
      runs.remove(oldest);
      series.remove(oldest);
      if (!warned) {
        warned = true;
        Election.LOG.warn(
            "Only the runs of the latest {} jobs are remembered, so others may run twice after a"
                + " change of coordinator; use fewer job names",
            MOST_NAMES + MOST_JOBS);
      }
    }
  }

  List<Run> all() {
    return runs.values().stream().map(Entry::run).toList();
  }

  /** Returns the age of each run of {@link #all}. */
  List<Long> agesNanos() {
    long now = channel.nanoTime();
    return runs.values().stream().map(entry -> now - entry.at).toList();
  }
}
