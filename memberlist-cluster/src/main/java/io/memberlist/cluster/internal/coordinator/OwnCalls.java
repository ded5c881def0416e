package io.memberlist.cluster.internal.coordinator;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * This instance's calls of {@code runOnce} that wait or run elsewhere, in the order in which it has
 * made them. A call returns at once unless its work runs here, so the next one may be a step that
 * needs its result.
 */
final class OwnCalls {

  private final Set<DueTime> calls = new LinkedHashSet<>();
  private final PendingRuns pendingRuns;
  private final Predicate<DueTime> mayRunHere;
  private final Predicate<DueTime> runsElsewhere;

  /**
   * Creates an empty list.
   *
   * @param mayRunHere whether this instance would stand in for a call that waits. Any other may
   *     wait for ever, and so holds nothing back.
   */
  OwnCalls(
      PendingRuns pendingRuns, Predicate<DueTime> mayRunHere, Predicate<DueTime> runsElsewhere) {
    this.pendingRuns = pendingRuns;
    this.mayRunHere = mayRunHere;
    this.runsElsewhere = runsElsewhere;
  }

  void add(DueTime call) {
    calls.add(call);
  }

  List<DueTime> all() {
    return List.copyOf(calls);
  }

  /** Returns the call that the given one must wait for, or null. */
  @Nullable DueTime before(DueTime call) {
    var first = firstUpTo(call);
    // The due times of one job keep the order of their queue, which may differ from that of calls.
    return first == null || first.job.equals(call.job) ? null : first;
  }

  /** Returns the call that holds the others back, or null. */
  @Nullable DueTime first() {
    return firstUpTo(null);
  }

  private @Nullable DueTime firstUpTo(@Nullable DueTime last) {
    for (var each = calls.iterator(); each.hasNext(); ) {
      var call = each.next();
      if (isOver(call)) {
        each.remove();
      } else if (call == last || runsElsewhere.test(call) || mayRunHere.test(call)) {
        return call;
      }
    }
    return null;
  }

  void forgetEnded() {
    calls.removeIf(this::isOver);
  }

  private boolean isOver(DueTime call) {
    return !pendingRuns.of(call.job).contains(call) && !runsElsewhere.test(call);
  }

  void clear() {
    calls.clear();
  }
}
