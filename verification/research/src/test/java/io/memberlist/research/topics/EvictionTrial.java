package io.memberlist.research.topics;

import io.memberlist.research.topics.SharedCache.Instance;
import io.memberlist.research.topics.SharedCache.Sku;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * A process that measures the evictions of one cache. The arguments are the cache, the seconds of a
 * round, and the rounds of the warm-up. In each batch, all instances load the same keys, and one
 * evicts them. The time runs from its first call until no instance has any of them.
 */
final class EvictionTrial {

  enum Load {
    NUMBERS(id -> id, 1),
    NUMBERS_FROM_EIGHT_THREADS(id -> id, 8),
    RECORDS(id -> new Sku("tea", id), 1),
    RECORDS_FROM_EIGHT_THREADS(id -> new Sku("tea", id), 8);

    @SuppressWarnings("ImmutableEnumChecker")
    private final LongFunction<Object> key;

    private final int threads;

    Load(LongFunction<Object> key, int threads) {
      this.key = key;
      this.threads = threads;
    }
  }

  /** An entry that nobody evicts. It shows that no cache is cleared in place of the evictions. */
  private static final long UNTOUCHED = -1;

  private static final int ROUNDS = 5;

  private final List<Instance> instances;
  private final int batch;

  private EvictionTrial(SharedCache cache) throws Exception {
    instances = cache.start();
    instances.forEach(each -> each.load(UNTOUCHED));
    batch = cache == SharedCache.INFINISPAN_SYNC ? 2_000 : 40_000;
  }

  public static void main(String[] args) {
    TrialProcess.run(() ->
        new EvictionTrial(SharedCache.valueOf(args[0]))
            .measure((long) (Double.parseDouble(args[1]) * 1e9), Integer.parseInt(args[2])));
  }

  private void measure(long roundNanos, int warmUpRounds) throws InterruptedException {
    long start = System.nanoTime();
    for (int i = 0; System.nanoTime() - start < warmUpRounds * roundNanos; i++) {
      long nanos = evictBatch(Load.values()[i % Load.values().length]);
      TrialProcess.logRound("warm-up", i, batch * 1e9 / nanos);
      TimeUnit.NANOSECONDS.sleep(nanos / 2); // A flood that fills all cores starves the compilers.
    }
    for (var load : Load.values()) {
      long evictions = 0;
      long nanos = 0;
      for (start = System.nanoTime();
          System.nanoTime() - start < ROUNDS * roundNanos;
          evictions += batch) {
        nanos += evictBatch(load);
      }
      TrialProcess.result(load.name(), evictions * 1e9 / nanos);
    }
  }

  private long evictBatch(Load load) throws InterruptedException {
    var keys = LongStream.range(0, batch).mapToObj(load.key).toList();
    instances.forEach(each -> keys.forEach(each::load));
    expectEntries(batch + 1);
    var prices = instances.getFirst().prices();
    int share = batch / load.threads;
    var threads = new ArrayList<Thread>();
    long start = System.nanoTime();
    IntStream.range(0, load.threads)
        .mapToObj(i -> keys.subList(i * share, (i + 1) * share))
        .forEach(
            part -> threads.add(Thread.ofPlatform().start(() -> part.forEach(prices::changed))));
    for (var each : threads) {
      each.join();
    }
    instances.forEach(each -> Subscribers.await(() -> each.entries() <= 1, "the evictions"));
    long nanos = System.nanoTime() - start;
    expectEntries(1);
    return nanos;
  }

  private void expectEntries(long count) {
    if (instances.stream().anyMatch(each -> each.entries() != count)) {
      throw new IllegalStateException("a cache was cleared, or lost an entry that had not changed");
    }
  }
}
