package io.memberlist.research.measure;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/**
 * The durations measured in several runs.
 *
 * @param sorted the durations in ascending order; not empty
 */
public record SortedTimes(List<Duration> sorted) {

  /** Calls {@code run} with each seed from 1 to {@code runs} and collects the durations. */
  public static SortedTimes of(int runs, LongFunction<Duration> run) {
    var times = new ArrayList<Duration>(runs);
    for (long seed = 1; seed <= runs; seed++) {
      times.add(run.apply(seed));
    }
    times.sort(null);
    return new SortedTimes(List.copyOf(times));
  }

  public Duration median() {
    return sorted.get((sorted.size() - 1) / 2);
  }

  public Duration max() {
    return sorted.getLast();
  }

  /** Returns how many runs took longer than the limit. */
  public long above(Duration limit) {
    return sorted.stream().filter(time -> time.compareTo(limit) > 0).count();
  }
}
