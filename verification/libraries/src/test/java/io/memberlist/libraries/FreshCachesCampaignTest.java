package io.memberlist.libraries;

import static io.memberlist.libraries.CachingShop.onAnotherThread;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.libraries.CachingShop.Instance;
import io.memberlist.libraries.CachingShop.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three instances read, put, evict, commit, roll back and restart at random, in virtual time. Once
 * all is quiet, no cache differs from the database.
 *
 * <p>Steps overlap by nesting: while a load or a transaction is under way, further steps run on
 * another thread. They leave its instance alone, so each instance by itself is a right program.
 */
@Tag("long")
class FreshCachesCampaignTest {

  private static final List<String> KEYS = List.of("tea", "rum", "gin");

  private final List<Instance> instances = new ArrayList<>();
  private final Set<Integer> busy = new HashSet<>();

  /** The rows that an open transaction has written. */
  private final Set<String> locked = new HashSet<>();

  private CachingShop shop;
  private Kind kind;
  private Random random;
  private int version;

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("campaigns", 10));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void noCacheDiffersFromTheDatabase(long seed) {
    random = new Random(seed);
    kind = Kind.values()[(int) (seed % Kind.values().length)];
    try (var running = new CachingShop(kind::manager, seed)) {
      shop = running;
      shop.cluster.latency(Duration.ofMillis(1), Duration.ofMillis(20));
      for (int i = 0; i < 3; i++) {
        instances.add(start());
      }
      for (int round = 0; round < 60; round++) {
        steps(3);
        shop.cluster.advance(Duration.ofSeconds(2));
        for (var each : instances) {
          for (var key : KEYS) {
            assertThat(List.of(each.price(key), each.user(key)))
                .as("%s on %s, %s, seed %d, round %d", key, each.node.name(), kind, seed, round)
                .containsOnly(shop.load(key));
          }
        }
      }
    }
  }

  /** Starts an instance that warms its cache with a loader up while the others go on. */
  private Instance start() {
    return shop.start(early -> {
      KEYS.forEach(early::price);
      if (instances.size() == 3) {
        meanwhile();
      }
    });
  }

  private void steps(int count) {
    for (int i = 0; i < count; i++) {
      int index = random.nextInt(instances.size());
      if (busy.add(index)) {
        step(index, KEYS.get(random.nextInt(KEYS.size())));
        busy.remove(index);
      }
      shop.cluster.advance(Duration.ofMillis(random.nextInt(40)));
    }
  }

  private void meanwhile() {
    onAnotherThread(() -> steps(3));
  }

  private void step(int index, String key) {
    var instance = instances.get(index);
    int choice = random.nextInt(40);
    if (choice == 0) {
      restart(index);
    } else if (choice < 12) {
      instance.prices().plain(key, () -> slowLoad(key));
    } else if (choice < 20) {
      if (instance.cache("users").get(key) == null) {
        instance.cache("users").put(key, slowLoad(key));
      }
    } else if (locked.add(key)) {
      write(instance, key);
      locked.remove(key);
    }
  }

  private String slowLoad(String key) {
    var value = shop.load(key);
    meanwhile();
    return value;
  }

  private void write(Instance instance, String key) {
    var value = "version " + ++version;
    boolean inTransaction = random.nextBoolean();
    // Only a transaction-aware cache takes a put back at a rollback.
    boolean puts = random.nextBoolean() && (!inTransaction || kind == Kind.TRANSACTION_AWARE);
    Consumer<String> change =
        puts
            ? cache -> instance.cache(cache).put(key, value)
            : cache -> instance.cache(cache).evict(key);
    Runnable changeBoth = () -> List.of("prices", "users").forEach(change);
    if (!inTransaction) {
      shop.database.put(key, value);
      changeBoth.run();
      return;
    }
    instance
        .transactions("first")
        .executeWithoutResult(outer -> {
          if (!puts && random.nextBoolean()) {
            instance.transactions("second").executeWithoutResult(inner -> changeBoth.run());
          } else {
            changeBoth.run();
          }
          meanwhile();
          if (random.nextInt(3) == 0) {
            outer.setRollbackOnly();
          } else {
            shop.database.put(key, value);
          }
        });
  }

  private void restart(int index) {
    var old = instances.get(index);
    boolean crashes = random.nextBoolean();
    if (crashes) {
      old.node.kill();
    } else {
      old.memberlist().leave(Duration.ofSeconds(5));
      old.memberlist().shutdown();
    }
    instances.set(index, start());
    shop.cluster.awaitConverged();
  }
}
