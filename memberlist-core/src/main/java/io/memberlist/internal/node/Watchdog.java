package io.memberlist.internal.node;

import io.memberlist.Problem;
import io.memberlist.Problem.Code;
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
import org.jspecify.annotations.Nullable;

/**
 * Looks after the node's own threads, queues and socket, so that it can say what is wrong with it
 * instead of seeming well.
 */
public final class Watchdog {

  /** Shorter stalls are normal on a busy machine or during a burst of gossip. */
  private static final Duration STALL_THRESHOLD = Duration.ofSeconds(3);

  private static final Duration BLOCKED_THRESHOLD = Duration.ofSeconds(10);

  /** Packets that were lost longer ago are no problem any more. */
  private static final Duration LOSS_WINDOW = Duration.ofMinutes(1);

  private final Activity protocolThread;
  private final DoubleSupplier inboxFill;
  private final DeliveryQueue callbacks;
  private final @Nullable DeliveryQueue messages;
  private final LongSupplier droppedPackets;
  private final NodeRuntime runtime;
  private final RateLimitedLog log;
  private final Map<String, Long> halfFullSince = new HashMap<>();
  private final Set<Code> logged = EnumSet.noneOf(Code.class);
  private final PacketLoss loss = new PacketLoss();

  /**
   * Finds nothing yet.
   *
   * @param protocolThread the present turn of the core
   * @param packets how full the queue of packets is, from 0 to 1
   * @param droppedPackets how many packets the system has dropped so far
   */
  public Watchdog(
      Activity protocolThread,
      DoubleSupplier inboxFill,
      DeliveryQueue callbacks,
      @Nullable DeliveryQueue messages,
      LongSupplier droppedPackets,
      NodeRuntime runtime) {
    this.protocolThread = protocolThread;
    this.inboxFill = inboxFill;
    this.callbacks = callbacks;
    this.messages = messages;
    this.droppedPackets = droppedPackets;
    this.runtime = runtime;
    this.log = runtime.logs().state();
  }

  /** Asks the transport for lost packets, which may be too slow for {@link #problems}. */
  public void lookAtSocket() {
    long dropped = droppedPackets.getAsLong();
    synchronized (this) {
      loss.update(dropped, runtime.nanoTime());
    }
  }

  /** Logs what is new; not while {@link #problems} would have to wait for a slow log. */
  public void tick() {
    newProblems().forEach(problem -> log.log(Level.WARN, problem.text()));
  }

  private synchronized List<Problem> newProblems() {
    var found = problems(runtime.nanoTime());
    var newProblems = found.stream().filter(problem -> !logged.contains(problem.code())).toList();
    logged.clear();
    found.forEach(problem -> logged.add(problem.code()));
    return newProblems;
  }

  /** Whether the core has been at its present turn for too long; cheap. */
  public boolean coreStalled(long now) {
    return protocolThread.elapsedNanos(now) > STALL_THRESHOLD.toNanos();
  }

  /** Whether the last {@link #tick} found nothing, and no work is going on that might get stuck. */
  public synchronized boolean allIdle() {
    return logged.isEmpty()
        && halfFullSince.isEmpty()
        && !protocolThread.isRunning()
        && isIdle(callbacks)
        && (messages == null || isIdle(messages));
  }

  private static boolean isIdle(DeliveryQueue queue) {
    return queue.size() == 0 && !queue.activity().isRunning();
  }

  /** Everything that is wrong at that moment. */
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
    checkFill("events for the application", callbacks.fill(), now, found);
    if (messages != null) {
      checkBlocked("Delegate.notifyMsg", messages.activity(), messages.size(), now, found);
      checkFill("messages for the application", messages.fill(), now, found);
    }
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

  private void checkBlocked(String delegateName, Activity call, int queued, long now, List<Problem> found) {
    long blockedNanos = call.elapsedNanos(now);
    if (blockedNanos > BLOCKED_THRESHOLD.toNanos()) {
      var text =
          delegateName
              + " has not returned for "
              + seconds(blockedNanos)
              + call.location()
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

  /** The packets that were lost one soon after the other. */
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

  /** How long a thread has been at one piece of work, and where it is. */
  public static final class Activity {

    private static final List<String> LIBRARY_PACKAGES =
        List.of("java.", "javax.", "jdk.", "sun.", "io.memberlist.");

    private volatile @Nullable Thread thread;
    private volatile long startNanos;

    /** Work begins on this thread; nothing happens if it goes on. */
    public void begin() {
      if (thread == null) {
        startNanos = System.nanoTime();
        thread = Thread.currentThread();
      }
    }

    /** The work is over. */
    public void end() {
      thread = null;
    }

    private boolean isRunning() {
      return thread != null;
    }

    /** How long it has lasted at that moment; 0 if nothing goes on. */
    long elapsedNanos(long now) {
      return thread == null ? 0 : Math.max(0, now - startNanos);
    }

    /** Such as {@code , in com.example.Orders.notifyJoin (line 42)}; empty if it is not known. */
    String location() {
      var busy = thread;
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
