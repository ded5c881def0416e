package io.memberlist.cluster.internal.coordinator;

import io.memberlist.channel.Channel;
import io.memberlist.cluster.internal.coordinator.Message.Answer;
import io.memberlist.cluster.internal.coordinator.Message.Run;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * Runs each due time once. Every instance keeps the due times that it sees until it hears that they
 * were announced. The coordinator announces one, waits until that is confirmed, and then starts it.
 */
final class DueTimes {

  /** How long a caller waits for confirmations. */
  private static final long CONFIRM_NANOS = Duration.ofMillis(400).toNanos();

  private static final int MOST_PER_JOB = 1000;
  private static final String NO_COORDINATOR = "there was no coordinator, as far as is known here";

  private final Settings settings;
  private final Channel channel;
  private final Executor lane;
  private final Peers peers;
  private final Turns turns;
  private final Skips skips;
  private final Doubt doubt;
  private final Ledger ledger;
  private final Map<String, Deque<DueTime>> waiting = new LinkedHashMap<>();

  /** The jobs that are being made up for, each with the due times that have come meanwhile. */
  private final Map<String, Integer> makingUp = new HashMap<>();

  private Phase phase = Phase.STARTING;

  /** Whether the role has been handed over since the last update. */
  private boolean handedOver;

  /** The number of runs on this instance whose end the others have not been told of. */
  private int unreported;

  /** Creates an instance whose {@code lane} runs a task in turn, and then an {@link #update}. */
  DueTimes(
      Settings settings,
      Channel channel,
      Executor lane,
      Peers peers,
      Turns turns,
      Skips skips,
      Doubt doubt) {
    this.lane = lane;
    this.settings = settings;
    this.channel = channel;
    this.peers = peers;
    this.turns = turns;
    this.skips = skips;
    this.doubt = doubt;
    this.ledger = new Ledger(channel);
  }

  void add(DueTime time) {
    if (!waiting.containsKey(time.job) && waiting.size() >= Ledger.MOST_JOBS) {
      skip(time, Ledger.MOST_JOBS + " other jobs are waiting; use fewer job names");
      return;
    }
    var queue = waiting.computeIfAbsent(time.job, job -> new ArrayDeque<>());
    if (!queue.isEmpty() && queue.getLast().due >= time.due) {
      time.releaseCaller();
      return;
    }
    time.since = channel.nanoTime();
    time.overlapped = ledger.isRunning(time.job);
    if (makingUp.containsKey(time.job) && makingUp.merge(time.job, 1, Integer::sum) > 1) {
      // The job is slower than its schedule, so it would never catch up.
      drop(queue, each -> true, "the job takes longer than its period");
    }
    if (queue.size() >= MOST_PER_JOB) {
      skip(queue.removeFirst(), MOST_PER_JOB + " later due times are waiting");
    }
    queue.add(time);
  }

  /** Handles the announcement or the end of a run. */
  void received(String sender, Run run) {
    var queue = waiting.get(run.job());
    if (queue != null && !run.ended()) {
      drop(queue, each -> each.due < run.due(), "the coordinator was paused, busy or starting");
    }
    var known = ledger.covering(run.job(), run.due());
    ledger.add(run);
    if (!run.ended()) {
      peers.tell(List.of(sender), new Answer(run, known == null || known.equals(run)));
    }
  }

  void received(String sender, Answer answer) {
    for (var time : waiting.getOrDefault(answer.run().job(), new ArrayDeque<>())) {
      if (answer.run().equals(time.announced)) {
        time.disputed |= !answer.confirmed();
        if (answer.confirmed()) {
          time.confirmedBy.add(sender);
        }
      }
    }
  }

  /**
   * Starts, keeps or drops what is waiting.
   *
   * @param mayStart whether this instance occupies the role and is in good standing
   * @param settled whether the settle time is over
   */
  void update(Phase current, boolean mayStart, boolean settled) {
    boolean steppedUp = current == Phase.HERE && phase != Phase.HERE;
    boolean latestOnly =
        switch (current) {
          case HERE -> steppedUp && phase != Phase.HAND_OVER && !handedOver;
          case VACANT, CUT_OFF -> true;
          case STARTING -> settled;
          case ELSEWHERE, UNANNOUNCED, HAND_OVER -> false;
        };
    boolean starting = phase == Phase.STARTING || current == Phase.STARTING;
    boolean vacant = current != Phase.ELSEWHERE && phase != Phase.ELSEWHERE && phase != Phase.HERE;
    phase = current;
    handedOver = false;

    if (steppedUp) {
      giveUpDoubtful();
    }
    if (peers.takeUnheardLoss(starting) && vacant) {
      var why = "an instance that may have run it went away before it was heard";
      waiting.values().forEach(queue -> drop(queue, time -> !ranElsewhere(time), why));
    }
    for (var queue : List.copyOf(waiting.values())) {
      prune(queue, latestOnly);
      if (mayStart) {
        advance(queue);
      }
      for (var time : queue) {
        if (time.announced == null || !mayStart || isOverdue(time)) {
          time.releaseCaller();
        }
      }
    }
    waiting.values().removeIf(Deque::isEmpty);
  }

  /** Notes a hand-over, which can be complete before an update sees its phase. */
  void handedOver() {
    handedOver = phase != Phase.VACANT && phase != Phase.CUT_OFF;
  }

  private void giveUpDoubtful() {
    for (var run : ledger.all()) {
      if (!run.ended() && run.life() != peers.life()) {
        skips.dueTime(
            run.job(),
            run.due(),
            "the previous coordinator announced it but did not report its end, so it may have run"
                + " wholly, partly or not at all");
        end(run);
      }
    }
  }

  private void prune(Deque<DueTime> queue, boolean latestOnly) {
    long now = channel.nanoTime();
    while (!queue.isEmpty() && (phase == Phase.UNANNOUNCED || ranElsewhere(queue.getFirst()))) {
      queue.removeFirst().releaseCaller();
    }
    var latest = queue.peekLast();
    if (latest != null && phase == Phase.ELSEWHERE && ledger.isRunning(latest.job)) {
      queue.removeIf(time -> now - time.since > settings.latenessNanos());
    }
    drop(queue, time -> latestOnly && time != latest, NO_COORDINATOR);
    drop(
        queue,
        time -> now - time.since > settings.latenessNanos() && time.caller.isDone(),
        "no coordinator announced it within the maximum lateness of " + settings.maxLateness());
    queue.forEach(time -> time.cutOff |= phase == Phase.CUT_OFF);
    drop(queue, time -> time.cutOff && phase == Phase.HERE, "too few instances were in reach");
    drop(
        queue,
        time -> phase == Phase.HERE && doubt.covers(time),
        "it may have run while this instance was paused or not listed, and no instance that would know has answered");
  }

  private boolean ranElsewhere(DueTime time) {
    var run = ledger.covering(time.job, time.due);
    return run != null && !run.equals(time.announced);
  }

  /** Announces and starts the due times of one job, in their order. */
  private void advance(Deque<DueTime> queue) {
    while (!queue.isEmpty() && !makingUp.containsKey(queue.getFirst().job)) {
      var time = queue.getFirst();
      if (time.announced == null && phase != Phase.HERE) {
        return;
      }
      var run = time.announced != null ? time.announced : announce(time);
      if (isConfirmed(time)) {
        start(queue.removeFirst(), run);
      } else if (time.disputed && isOverdue(time)) {
        skip(queue.removeFirst(), "another coordinator announced it too, and may have run it");
      } else {
        return;
      }
    }
  }

  private Run announce(DueTime time) {
    var run = new Run(time.job, time.due, peers.life(), false);
    time.announced = run;
    time.announcedAt = channel.nanoTime();
    ledger.add(run);
    peers.tell(run);
    return run;
  }

  /**
   * One confirmation lets the announcement survive a crash, and those of a majority let it survive
   * a partition. Where no majority is demanded, a job does not wait long for silent instances.
   */
  private boolean isConfirmed(DueTime time) {
    long mute = peers.all().stream().filter(p -> !p.takesPart() && p.counts()).count();
    long required = settings.minMembers() - 1 - mute;
    if (time.confirmedBy.size() >= Math.max(1, required)) {
      return true;
    }
    boolean awaited = !isOverdue(time) && peers.any(peer -> peer.takesPart() && peer.isAlive());
    return required <= 0 && !time.disputed && !awaited;
  }

  private boolean isOverdue(DueTime time) {
    return channel.nanoTime() - time.announcedAt >= CONFIRM_NANOS;
  }

  private void start(DueTime time, Run run) {
    unreported++;
    var turn = turns.open(() -> lane.execute(() -> ended(time, run)));
    if (!time.caller.complete(Optional.of(turn))) {
      time.late = true;
      makingUp.put(time.job, 0);
      Turns.give(turn, time.later, why -> skips.dueTime(time.job, time.due, why));
    }
  }

  private void ended(DueTime time, Run run) {
    if (time.late) {
      makingUp.remove(time.job);
    }
    unreported = Math.max(0, unreported - 1);
    end(run);
  }

  private void end(Run run) {
    ledger.add(run.end());
    peers.tell(run.end());
  }

  private void drop(Deque<DueTime> queue, Predicate<DueTime> filter, String why) {
    for (var time : queue.stream().filter(filter).toList()) {
      queue.remove(time);
      if (!time.overlapped || phase != Phase.ELSEWHERE) {
        skip(time, why);
      }
      time.releaseCaller();
    }
  }

  private void skip(DueTime time, String why) {
    time.releaseCaller();
    skips.dueTime(time.job, time.due, why);
    if (time.announced != null) {
      end(time.announced);
    }
  }

  /** Returns whether a due time is about to start, or its end has yet to be reported. */
  boolean isBusy(boolean mayStart) {
    return unreported > 0
        || (mayStart && waiting.values().stream().anyMatch(q -> q.getFirst().announced != null));
  }

  /** Returns whether a due time would be lost if this instance stopped now. */
  boolean hasUnshared() {
    return waiting.values().stream().flatMap(Deque::stream).anyMatch(this::isUnshared);
  }

  private boolean isUnshared(DueTime time) {
    return !ranElsewhere(time) && !peers.any(peer -> peer.canMakeUpFor(time));
  }

  /** Forgets what is waiting, at the end of a life of the node. */
  void clear() {
    for (var queue : waiting.values()) {
      queue.forEach(DueTime::releaseCaller);
      drop(queue, this::isUnshared, "the last instance that saw it stopped");
    }
    waiting.clear();
    makingUp.clear();
    unreported = 0;
    phase = Phase.STARTING;
  }

  Ledger ledger() {
    return ledger;
  }
}
