package io.memberlist.internal.node;

import io.memberlist.Problem;
import io.memberlist.Problem.Code;
import io.memberlist.internal.channel.Channels;
import io.memberlist.internal.channel.HandlerState;
import io.memberlist.internal.log.LogEvent.Level;
import io.memberlist.internal.log.RateLimitedLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Watches the node's own threads, queues and socket, and reports what is wrong with them. It has no
 * thread: the problems are computed by whoever asks, so they are available even if every thread of
 * the node is stuck.
 */
public final class Watchdog {

  /** Shorter stalls are normal on a busy machine or during a burst of gossip. */
  private static final Duration STALL_THRESHOLD = Duration.ofSeconds(3);

  private static final Duration BLOCKED_THRESHOLD = Duration.ofSeconds(10);

  /** Lost packets count as a problem for this long. */
  private static final Duration LOSS_WINDOW = Duration.ofMinutes(1);

  private final Activity protocolThread;
  private final DoubleSupplier inboxFill;
  private final DeliveryQueue callbacks;
  private final @Nullable DeliveryQueue messages;
  private final Supplier<List<HandlerState>> handlers;
  private final LongSupplier droppedPackets;
  private final NodeRuntime runtime;
  private final RateLimitedLog log;
  private final Map<String, Long> halfFullSince = new HashMap<>();
  private final Set<Code> logged = EnumSet.noneOf(Code.class);
  private final PacketLoss loss = new PacketLoss();

  /**
   * Creates a watchdog.
   *
   * @param protocolThread tracks the protocol thread's current iteration
   * @param inboxFill supplies how full the protocol thread's queue is, from 0 to 1
   * @param droppedPackets supplies how many packets the operating system has dropped so far
   */
  public Watchdog(
      Activity protocolThread,
      DoubleSupplier inboxFill,
      DeliveryQueue callbacks,
      @Nullable DeliveryQueue messages,
      Supplier<List<HandlerState>> handlers,
      LongSupplier droppedPackets,
      NodeRuntime runtime) {
    this.protocolThread = protocolThread;
    this.inboxFill = inboxFill;
    this.callbacks = callbacks;
    this.messages = messages;
    this.handlers = handlers;
    this.droppedPackets = droppedPackets;
    this.runtime = runtime;
    this.log = runtime.logs().state();
  }

  /** Asks the transport for lost packets, which may be too slow for {@link #problems}. */
  public void pollDroppedPackets() {
    long dropped = droppedPackets.getAsLong();
    synchronized (this) {
      loss.update(dropped, runtime.nanoTime());
    }
  }

  /** Logs new problems, outside the lock so that a slow log cannot block {@link #problems}. */
  public void logNewProblems() {
    newProblems().forEach(problem -> log.log(Level.WARN, problem.text()));
  }

  private synchronized List<Problem> newProblems() {
    var found = problems(runtime.nanoTime());
    var newProblems = found.stream().filter(problem -> !logged.contains(problem.code())).toList();
    logged.clear();
    found.forEach(problem -> logged.add(problem.code()));
    return newProblems;
  }

  /**
   * Returns whether the protocol thread is stalled. This is cheap enough to call for every packet.
   */
  public boolean isProtocolStalled(long now) {
    return protocolThread.elapsedNanos(now) > STALL_THRESHOLD.toNanos();
  }

  /**
   * Returns whether the last check found no problem, and no work is in progress that could get
   * stuck.
   */
  public synchronized boolean isIdle() {
    return logged.isEmpty()
        && halfFullSince.isEmpty()
        && !protocolThread.isRunning()
        && handlers.get().stream().allMatch(handler -> handler.thread() == null)
        && isIdle(callbacks)
        && (messages == null || isIdle(messages));
  }

  private static boolean isIdle(DeliveryQueue queue) {
    return queue.size() == 0 && !queue.activity().isRunning();
  }

  /** Returns the problems at the given time. */
  public synchronized List<Problem> problems(long now) {
    var found = new ArrayList<Problem>();
    long stalledNanos = protocolThread.elapsedNanos(now);
    if (stalledNanos > STALL_THRESHOLD.toNanos()) {
      var text =
          "The protocol thread has been stalled for "
              + seconds(stalledNanos)
              + protocolThread.location()
              + "; the others will declare this node dead";
      found.add(problem(Code.PROTOCOL_STALLED, text, now - stalledNanos));
    }
    checkBlocked("An event delegate", callbacks.activity(), callbacks.size(), now, found);
    checkFill("events for the application", callbacks.fillRatio(), now, found);
    if (messages != null) {
      checkBlocked("Delegate.notifyMsg", messages.activity(), messages.size(), now, found);
      checkFill("messages for the application", messages.fillRatio(), now, found);
    }
    handlers.get().forEach(handler -> checkHandler(handler, now, found));
    checkFill("packets for the protocol", inboxFill.getAsDouble(), now, found);
    if (loss.isRecent(now)) {
      var text =
          "The system has dropped "
              + loss.packets
              + " packets because they were not read in time; give the process more CPU time,"
              + " or raise net.core.rmem_max";
      found.add(problem(Code.PACKETS_LOST, text, loss.begin));
    }
    return found;
  }

  private void checkBlocked(
      String delegateName, Activity call, int queued, long now, List<Problem> found) {
    checkBlocked(delegateName, call.thread, call.elapsedNanos(now), queued, now, found);
  }

  private void checkHandler(HandlerState handler, long now, List<Problem> found) {
    var name = "handler of channel " + handler.channel();
    var pending = handler.pending();
    if (handler.holdsUpOthers()) {
      long queued = pending.messages() + handler.calls();
      checkBlocked("The " + name, handler.thread(), handler.runningNanos(), queued, now, found);
    }
    if (pending.oldest().compareTo(BLOCKED_THRESHOLD) > 0
        && !Channels.belongsToAFeature(handler.channel())) {
      long waited = pending.oldest().toNanos();
      var text =
          "%d messages wait for the %s, the oldest for %s; make it faster, or send less"
              .formatted(pending.messages(), name, seconds(waited));
      found.add(problem(Code.FALLING_BEHIND, text, now - waited));
    }
  }

  private void checkBlocked(
      String delegateName,
      @Nullable Thread thread,
      long blockedNanos,
      long queued,
      long now,
      List<Problem> found) {
    if (blockedNanos > BLOCKED_THRESHOLD.toNanos()) {
      var text =
          delegateName
              + " has not returned for "
              + seconds(blockedNanos)
              + Activity.location(thread)
              + (queued == 0 ? "" : "; waiting behind it: " + queued);
      found.add(problem(Code.CALLBACK_BLOCKED, text, now - blockedNanos));
    }
  }

  private void checkFill(String queueName, double fill, long now, List<Problem> found) {
    if (fill <= 0.5) {
      halfFullSince.remove(queueName);
      return;
    }
    long since = halfFullSince.computeIfAbsent(queueName, begin -> now);
    if (now - since > STALL_THRESHOLD.toNanos()) {
      var text =
          "The queue of "
              + queueName
              + " is "
              + Math.round(100 * fill)
              + "% full; anything that does not fit is dropped";
      found.add(problem(Code.QUEUE_FILLING, text, since));
    }
  }

  private Problem problem(Code code, String text, long since) {
    return new Problem(code, text, runtime.instant(since));
  }

  private static String seconds(long nanos) {
    return Duration.ofNanos(nanos).toSeconds() + " s";
  }

  /** Tracks the latest series of dropped packets, which ends after a minute without a drop. */
  private static final class PacketLoss {
    private long total;
    private long packets;
    private long begin;
    private long last;

    private void update(long dropped, long now) {
      long delta = dropped - total;
      total = dropped;
      if (delta > 0) {
        boolean continued = isRecent(now);
        begin = continued ? begin : now;
        packets = continued ? packets + delta : delta;
        last = now;
      }
    }

    private boolean isRecent(long now) {
      return packets > 0 && now - last <= LOSS_WINDOW.toNanos();
    }
  }

  /** Tracks how long a thread has been working on one task, and where in the code it is. */
  public static final class Activity {

    private static final List<String> LIBRARY_PACKAGES =
        List.of("java.", "javax.", "jdk.", "sun.", "io.memberlist.");

    private volatile @Nullable Thread thread;
    private volatile long startNanos;

    /** Marks the start of a task on this thread, unless one is already in progress. */
    public void begin() {
      if (thread == null) {
        startNanos = System.nanoTime();
        thread = Thread.currentThread();
      }
    }

    /** Marks the end of the task. */
    public void end() {
      thread = null;
    }

    private boolean isRunning() {
      return thread != null;
    }

    /** Returns how long the task has been running, or 0 if there is none. */
    long elapsedNanos(long now) {
      return thread == null ? 0 : Math.max(0, now - startNanos);
    }

    /**
     * Returns the application's topmost stack frame, such as {@code , in
     * com.example.Orders.notifyJoin (line 42)}, or an empty string if there is none.
     */
    String location() {
      return location(thread);
    }

    private static String location(@Nullable Thread busy) {
      if (busy != null) {
        for (var frame : busy.getStackTrace()) {
          if (LIBRARY_PACKAGES.stream().noneMatch(frame.getClassName()::startsWith)) {
            return ", in "
                + frame.getClassName()
                + "."
                + frame.getMethodName()
                + " (line "
                + frame.getLineNumber()
                + ")";
          }
        }
      }
      return "";
    }
  }
}
