package io.memberlist.research.topics;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A process that measures one contender. The arguments are the contender, the number of members,
 * the seconds of a round, the rounds of the warm-up, and what to measure besides the cold and the
 * warm rate: any of "paced", "latency", "quiet", "large" and "tenfold".
 */
final class TopicTrial {

  /** The publisher waits while a listener is this many messages behind. */
  private static final int WINDOW = 50_000;

  /** The same limit for the row "paced". */
  private static final int PACED_WINDOW = 2_000;

  /** The same limit for large events, which keeps them far below the size of any queue. */
  private static final int LARGE_WINDOW = 64;

  /** The limit is checked after this many messages, or after a quarter of it if that is less. */
  private static final int STRIDE = 500;

  private static final int QUIET_ROUNDS = 9;
  private static final int EVENTS_AFTER_QUIET = 5;

  /** The first rounds of the warm-up give the cold rate. */
  private static final int COLD_ROUNDS = 10;

  /** After a change of the load, the queues get this long to settle. */
  private static final int SETTLING_ROUNDS = 2;

  private static final int ROUNDS = 10;
  private static final int PACED_ROUNDS = 5;
  private static final int SINGLE_MESSAGES_A_SECOND = 50;

  /** The JVM compiles a method fully after 15,000 calls. */
  private static final int SINGLE_WARM_UPS_A_ROUND = 20_000;

  private record Progress(long received, long nanos, long cpuNanos) {
    double cpuMicrosSince(Progress earlier) {
      return (cpuNanos - earlier.cpuNanos) / 1e3 / (received - earlier.received);
    }

    double rateSince(Progress earlier) {
      return (received - earlier.received) * 1e9 / (nanos - earlier.nanos);
    }
  }

  private final Subscribers subscribers = new Subscribers();
  private final Topic topic;
  private final long roundNanos;
  private int window = WINDOW;
  private boolean large;
  private long published;

  private TopicTrial(Contender contender, int members, double seconds) throws Exception {
    topic = contender.start(members, subscribers);
    roundNanos = (long) (seconds * 1e9);
  }

  public static void main(String[] args) {
    TrialProcess.run(() ->
        new TopicTrial(
                Contender.valueOf(args[0]), Integer.parseInt(args[1]), Double.parseDouble(args[2]))
            .measure(Integer.parseInt(args[3]), List.of(args)));
  }

  private void measure(int warmUpRounds, List<String> measures) throws Exception {
    measureFlood("cold", "cold", COLD_ROUNDS);
    warmUp("warm-up", warmUpRounds - COLD_ROUNDS);
    double rate = measureFlood("rate", "measured", ROUNDS);
    if (measures.contains("paced")) {
      window = PACED_WINDOW;
      flood("settling", SETTLING_ROUNDS);
      TrialProcess.result("paced", flood("paced", PACED_ROUNDS));
    }
    subscribers.awaitReceived(published);
    if (measures.contains("latency")) {
      TrialProcess.result("latency", medianLatency());
    }
    if (measures.contains("quiet")) {
      measureAfterQuiet();
    }
    if (measures.contains("large")) {
      measureLarge();
    }
    // This comes last because only one JVM runs it, and it must not affect a compared figure.
    if (measures.contains("tenfold")) {
      flood("settling", SETTLING_ROUNDS);
      subscribers.awaitReceived(published);
      long count = (long) (rate * roundNanos / 1e9);
      System.gc(); // A full collection shrinks the heap, so both runs have to follow one.
      publishFixedCount("once", count);
      publishFixedCount("tenfold", 10 * count);
    }
  }

  /**
   * Floods for the first half of each round and pauses for the second, because a flood that fills
   * all cores starves the JIT compilers. The last third of the rounds has no pauses, because a
   * lasting flood takes paths that have to be compiled too.
   */
  private void warmUp(String phase, int rounds) throws Exception {
    int paused = rounds * 2 / 3;
    long start = System.nanoTime();
    for (int round = 1; round <= paused; round++) {
      long end = start + round * roundNanos;
      var before = progress();
      publishUntil(end - roundNanos / 2);
      TrialProcess.logRound(phase, round, progress().rateSince(before));
      TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    }
    flood("settling", rounds - paused);
  }

  /** Reports the rate of a flood, and the CPU time of the whole process for each message. */
  private double measureFlood(String name, String phase, int rounds) throws Exception {
    var start = progress();
    double rate = flood(phase, rounds);
    TrialProcess.result(name, rate);
    TrialProcess.result(name + "Cpu", progress().cpuMicrosSince(start));
    return rate;
  }

  private void measureLarge() throws Exception {
    large = true;
    window = LARGE_WINDOW;
    warmUp("large warm-up", ROUNDS);
    measureFlood("large", "large measured", ROUNDS);
    subscribers.awaitReceived(published);
    large = false;
    window = WINDOW;
  }

  private void measureAfterQuiet() throws Exception {
    var threads = ManagementFactory.getThreadMXBean();
    var millis = new double[EVENTS_AFTER_QUIET];
    long started = 0;
    subscribers.timeArrivals(true);
    for (int i = 0; i < millis.length; i++) {
      TimeUnit.NANOSECONDS.sleep(QUIET_ROUNDS * roundNanos);
      long before = threads.getTotalStartedThreadCount();
      millis[i] = publishOne() / 1e6;
      started += threads.getTotalStartedThreadCount() - before;
    }
    subscribers.timeArrivals(false);
    TrialProcess.result("quiet", new Samples(Arrays.stream(millis)).median());
    TrialProcess.result("quietThreads", (double) started / millis.length);
  }

  /**
   * Publishes without a break, and returns the messages a second that reached all listeners.
   * Waiting for the rest after each round would give a contender with a backlog a longer warm-up.
   */
  private double flood(String phase, int rounds) throws Exception {
    var start = progress();
    var last = start;
    for (int round = 1; round <= rounds; round++) {
      publishUntil(start.nanos() + round * roundNanos);
      var now = progress();
      TrialProcess.logRound(phase, round, now.rateSince(last));
      last = now;
    }
    return last.rateSince(start);
  }

  private Progress progress() {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return new Progress(subscribers.receivedByAll(), System.nanoTime(), system.getProcessCpuTime());
  }

  private void publishUntil(long end) throws Exception {
    while (end - System.nanoTime() > 0) {
      publishStride();
    }
  }

  private void publishStride() throws Exception {
    subscribers.awaitReceived(published - window);
    for (int i = Math.min(STRIDE, window / 4); i > 0; i--) {
      if (large) {
        topic.publishLarge(published++);
      } else {
        topic.publish(published++);
      }
    }
  }

  private void publishFixedCount(String name, long count) throws Exception {
    long start = System.nanoTime();
    for (long end = published + count; published < end; ) {
      publishStride();
    }
    subscribers.awaitReceived(published);
    TrialProcess.result(name + "Seconds", (System.nanoTime() - start) / 1e9);
    System.gc();
    TrialProcess.result(
        name + "Heap", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
  }

  /** A flood does not compile the code for single messages, so those get a warm-up of their own. */
  private double medianLatency() throws Exception {
    subscribers.timeArrivals(true);
    for (int i = 0; i < SINGLE_WARM_UPS_A_ROUND * roundNanos / 1e9; i++) {
      publishOne();
    }
    var millis = new double[(int) Math.ceil(2 * SINGLE_MESSAGES_A_SECOND * roundNanos / 1e9)];
    for (int i = 0; i < millis.length; i++) {
      Thread.sleep(1000 / SINGLE_MESSAGES_A_SECOND);
      millis[i] = publishOne() / 1e6;
    }
    subscribers.timeArrivals(false);
    return new Samples(Arrays.stream(millis)).median();
  }

  private long publishOne() throws Exception {
    long start = System.nanoTime();
    topic.publish(published++);
    subscribers.awaitReceived(published);
    return subscribers.lastArrival() - start;
  }
}
