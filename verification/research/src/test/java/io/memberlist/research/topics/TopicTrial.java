package io.memberlist.research.topics;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;

/**
 * A process that measures one contender. The arguments are the contender, the number of members,
 * the seconds of a round, and any of "rate", "paced", "latency" and "tenfold".
 */
final class TopicTrial {

  /** The publisher waits while a listener is this many messages behind. */
  private static final int WINDOW = 50_000;

  /** The same limit for the row "paced". */
  private static final int PACED_WINDOW = 2_000;

  private static final int STRIDE = 500;

  /** The compiler shares the cores with all members, so it needs longer the more there are. */
  private static final int WARM_UP_ROUNDS_A_MEMBER = 4;

  private static final int ROUNDS = 5;
  private static final int SINGLE_MESSAGES_A_SECOND = 50;

  /** The JVM compiles a method fully after 15,000 calls. */
  private static final int SINGLE_WARM_UPS_A_ROUND = 20_000;

  private final Subscribers subscribers = new Subscribers();
  private final Topic topic;
  private final int members;
  private final long roundNanos;
  private int window = WINDOW;
  private long published;

  private TopicTrial(Contender contender, int members, double seconds) throws Exception {
    topic = contender.start(members, subscribers);
    this.members = members;
    roundNanos = (long) (seconds * 1e9);
  }

  public static void main(String[] args) {
    TrialProcess.run(
        () ->
            new TopicTrial(
                    Contender.valueOf(args[0]),
                    Integer.parseInt(args[1]),
                    Double.parseDouble(args[2]))
                .measure(List.of(args)));
  }

  private void measure(List<String> rows) throws Exception {
    double rate = medianRate(WARM_UP_ROUNDS_A_MEMBER * members);
    if (rows.contains("rate")) {
      rate = medianRate(ROUNDS);
      TrialProcess.result("rate", rate);
    }
    if (rows.contains("tenfold")) {
      long count = (long) (rate * roundNanos / 1e9);
      System.gc(); // A full collection shrinks the heap, so both runs have to follow one.
      publishFixedCount("once", count);
      publishFixedCount("tenfold", 10 * count);
    }
    if (rows.contains("paced")) {
      window = PACED_WINDOW;
      TrialProcess.result("paced", medianRate(ROUNDS));
    }
    if (rows.contains("latency")) {
      TrialProcess.result("latency", medianLatency());
    }
  }

  private double medianRate(int rounds) throws Exception {
    var rates = new double[rounds];
    for (int i = 0; i < rounds; i++) {
      long before = published;
      long start = System.nanoTime();
      while (System.nanoTime() - start < roundNanos) {
        publishStride();
      }
      subscribers.awaitReceived(published);
      rates[i] = (published - before) * 1e9 / (System.nanoTime() - start);
    }
    return median(rates);
  }

  private void publishStride() throws Exception {
    subscribers.awaitReceived(published - window);
    for (int i = 0; i < STRIDE; i++) {
      topic.publish(published++);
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
    return median(millis);
  }

  private long publishOne() throws Exception {
    long start = System.nanoTime();
    topic.publish(published++);
    subscribers.awaitReceived(published);
    return subscribers.lastArrival() - start;
  }

  static double median(double[] values) {
    Arrays.sort(values);
    return values[values.length / 2];
  }
}
