package io.memberlist.libraries;

import static io.memberlist.libraries.CacheTrio.listener;
import static io.memberlist.libraries.CachingShop.onAnotherThread;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.CodeRun;
import io.memberlist.libraries.CacheTrio.Account;
import io.memberlist.libraries.CacheTrio.Outcome;
import io.memberlist.libraries.CachingShop.Instance;
import io.memberlist.libraries.CachingShop.Kind;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/**
 * The ordinary programs that use a shared cache, with the loads, hits and stale reads that each
 * must show on three instances. Add a program here before you change {@code PutKind} or {@code
 * ClearKind}, so that no cure trades one for another unseen.
 *
 * <p>{@code @Cacheable} names the caches "prices" and "names", and {@code @CachePut} "filled".
 * "users" is filled by hand, and "countries" is a table.
 */
@Tag("boot")
class CacheProgramsTest {

  record Program(String name, Outcome outcome, Consumer<CacheTrio> code) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** A value that differs on each instance. */
  record Rate(long time) implements Serializable {}

  private static Stream<Program> programs() {
    return Stream.of(
        // A change reaches the others. All three read, one changes, and all three read again.
        right(
            "evict",
            new Outcome(6, 0, 0),
            t -> {
              t.each(3, i -> t.find(i, "ann"));
              t.each(
                  1,
                  _ -> {
                    t.revoke("ann");
                    t.cache(0, "prices").evict("ann");
                  });
              t.each(3, i -> t.find(i, "ann"));
            }),
        right(
            "write-through",
            new Outcome(5, 1, 0),
            t -> {
              t.each(3, i -> t.aside(i, "ann"));
              t.each(1, _ -> t.cache(0, "users").put("ann", t.revoke("ann")));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        right(
            "find, modify, save and put",
            new Outcome(5, 2, 0),
            t -> {
              t.each(3, i -> t.find(i, "ann"));
              var ann = t.find(0, "ann");
              ann.role = t.revoke("ann").role;
              t.each(1, _ -> t.cache(0, "prices").put("ann", ann));
              t.each(3, i -> t.find(i, "ann"));
            }),
        right(
            "the same after 20,000 hits",
            new Outcome(5, 20002, 0),
            t -> {
              t.each(3, i -> t.find(i, "ann"));
              IntStream.range(0, 20_000).forEach(_ -> t.find(0, "ann"));
              var ann = t.find(0, "ann");
              ann.role = t.revoke("ann").role;
              t.each(1, _ -> t.cache(0, "prices").put("ann", ann));
              t.each(3, i -> t.find(i, "ann"));
            }),
        right(
            "a scheduled method that has claimed a row",
            new Outcome(5, 1, 0),
            t -> {
              t.each(3, i -> t.find(i, "ann"));
              t.each(
                  1, _ -> t.scheduled(0, () -> t.cache(0, "prices").put("ann", t.revoke("ann"))));
              t.each(3, i -> t.find(i, "ann"));
            }),
        right(
            "the same after an earlier run has missed the key",
            new Outcome(4, 1, 0),
            t -> {
              t.each(2, i -> t.aside(i + 1, "ann"));
              t.scheduled(0, () -> t.cache(0, "users").get("ann"));
              t.each(1, _ -> t.scheduled(0, () -> t.cache(0, "users").put("ann", t.revoke("ann"))));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        right(
            "a double-checked lookup",
            new Outcome(5, 1, 0),
            t -> {
              t.each(
                  3,
                  i -> {
                    if (t.cache(i, "users").get("ann") == null) {
                      t.aside(i, "ann");
                    }
                  });
              t.each(1, _ -> t.cache(0, "users").put("ann", t.revoke("ann")));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        right(
            "a double-checked lookup whose second look finds the value",
            new Outcome(5, 2, 0),
            t -> {
              t.cache(0, "users").get("ann");
              onAnotherThread(() -> t.aside(0, "ann"));
              t.each(3, i -> t.aside(i, "ann"));
              t.each(1, _ -> t.cache(0, "users").put("ann", t.revoke("ann")));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        right(
            "a writer that has never read",
            new Outcome(4, 1, 0),
            t -> {
              t.each(2, i -> t.aside(i + 1, "ann"));
              t.each(1, _ -> t.cache(0, "users").put("ann", t.revoke("ann")));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        right(
            "a write during the very first load",
            new Outcome(2, 0, 1),
            t -> {
              t.aside(
                  1,
                  "ann",
                  Account.class,
                  () -> {
                    var old = t.row("ann");
                    onAnotherThread(() -> t.cache(0, "users").put("ann", t.revoke("ann")));
                    return old;
                  });
              t.shop.settle();
              t.aside(1, "ann");
            }),
        right(
            "a newcomer that has never read",
            new Outcome(5, 1, 0),
            t -> {
              t.each(3, i -> t.aside(i, "ann"));
              t.replace(0, _ -> {});
              t.each(1, _ -> t.cache(0, "users").put("ann", t.revoke("ann")));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        right(
            "a writer of numbers that has never read",
            new Outcome(3, 0, 0),
            t -> {
              t.each(
                  3,
                  i -> {
                    int stock =
                        t.read(() ->
                            t.cache(1, "users").get("tea", () -> t.load("tea").id.length() + i));
                    assertThat(stock).isEqualTo(3 + i);
                    t.shop.settle();
                    t.cache(0, "users").put("tea", 4 + i);
                  });
            }),
        right(
            "a change between the put and the commit",
            new Outcome(4, 0, 0),
            t -> {
              t.each(2, i -> t.find(i + 1, "ann"));
              var ann = t.row("ann");
              t.each(
                  1,
                  _ ->
                      t.inTransaction(
                          0,
                          () -> {
                            t.cache(0, "prices").put("ann", ann);
                            ann.role = t.revoke("ann").role;
                          }));
              t.each(2, i -> t.find(i + 1, "ann"));
            }),
        right(
            "a cache that only the startup has filled by hand",
            new Outcome(5, 1, 0),
            t -> {
              t.each(3, i -> listener(() -> t.aside(i, "ann")));
              t.each(1, _ -> t.cache(0, "users").put("ann", t.revoke("ann")));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        right(
            "a scheduled load that overlaps an eviction, and returns the old value once",
            new Outcome(4, 0, 1),
            t -> {
              t.scheduled(
                  1,
                  () ->
                      t.aside(
                          1,
                          "ann",
                          Account.class,
                          () -> {
                            var old = t.row("ann");
                            t.revoke("ann");
                            onAnotherThread(() -> t.each(1, _ -> t.cache(0, "users").evict("ann")));
                            return old;
                          }));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        right(
            "an object that is put back after its eviction",
            new Outcome(6, 1, 0),
            t -> {
              t.each(3, i -> t.find(i, "ann"));
              var ann = t.find(1, "ann");
              t.each(
                  1,
                  _ -> {
                    t.revoke("ann");
                    t.cache(0, "prices").evict("ann");
                  });
              t.each(1, _ -> t.cache(1, "prices").put("ann", ann));
              t.each(3, i -> t.find(i, "ann"));
            }),
        right(
            "@CachePut in a cache that nobody has missed",
            new Outcome(2, 1, 0),
            t -> {
              t.each(3, i -> t.cache(i, "filled").put("ann", t.row("ann")));
              t.each(1, _ -> t.on(0).prices().fill("ann", () -> t.revoke("ann")));
              t.each(3, i -> t.filled(i, "ann"));
            }),
        right(
            "a @Cacheable load that an eviction overtakes, and that returns the old value once",
            new Outcome(2, 0, 1),
            t -> {
              Supplier<Account> overtaken =
                  () -> {
                    var old = t.load("ann");
                    t.revoke("ann");
                    onAnotherThread(() -> t.each(1, _ -> t.cache(0, "prices").evict("ann")));
                    return old;
                  };
              t.read(() -> t.on(1).prices().byId("ann", overtaken));
              t.find(1, "ann");
            }),
        right(
            "a load before the node's start, which misses an eviction",
            new Outcome(2, 0, 0),
            t -> {
              t.replace(
                  1,
                  early -> {
                    early.prices().byId("ann", () -> t.load("ann"));
                    t.revoke("ann");
                    t.each(1, _ -> t.cache(0, "prices").evict("ann"));
                  });
              t.find(1, "ann");
            }),
        // What changes nothing costs the others nothing.
        right(
            "cache-aside",
            new Outcome(3, 57, 0),
            t -> {
              t.each(60, i -> t.aside(i, "ann"));
            }),
        right(
            "an access token for each instance",
            new Outcome(3, 57, 0),
            t -> {
              t.each(60, i -> t.aside(i, "token", String.class, () -> "token " + i));
            }),
        right(
            "Spring Security's put after each read",
            new Outcome(3, 57, 0),
            t -> {
              t.each(60, i -> t.cache(i, "users").put("ann", t.aside(i, "ann")));
            }),
        right(
            "the same with @Cacheable",
            new Outcome(3, 57, 0),
            t -> {
              t.each(60, i -> t.cache(i, "prices").put("ann", t.find(i, "ann")));
            }),
        right(
            "loaded by id, and also stored by name",
            new Outcome(3, 57, 0),
            t -> {
              t.each(
                  60,
                  i -> {
                    Supplier<Account> load =
                        () -> {
                          var ann = t.load("ann");
                          t.cache(i, i % 2 == 0 ? "names" : "prices").put("ann", ann);
                          return ann;
                        };
                    var prices = t.on(i).prices();
                    t.read(
                        () -> i % 2 == 0 ? prices.byId("ann", load) : prices.byName("ann", load));
                  });
            }),
        right(
            "a list that primes its entries",
            new Outcome(2, 43, 0),
            t -> {
              t.each(
                  60,
                  i -> {
                    if (i % 4 == 0) {
                      warmUp(t, i, 20);
                    } else {
                      t.find(i, "user-1");
                    }
                  });
            }),
        right(
            "a load that overlaps a put of its value",
            new Outcome(1, 1, 0),
            t -> {
              t.read(() ->
                  t.on(1)
                      .prices()
                      .byId(
                          "user-1",
                          () -> {
                            onAnotherThread(() -> t.each(1, _ -> warmUp(t, 0, 20)));
                            return t.load("user-1");
                          }));
              t.find(1, "user-1");
            }),
        right(
            "a warm-up on another thread",
            new Outcome(0, 3, 0),
            t -> {
              t.each(3, i -> onAnotherThread(() -> warmUp(t, i, 1_000)));
              t.each(3, i -> t.find(i, "user-1"));
            }),
        right(
            "a scheduled refresh in a transaction",
            new Outcome(0, 3, 0),
            t -> {
              t.each(3, i -> t.scheduled(i, () -> t.inTransaction(i, () -> warmUp(t, i, 1_000))));
              t.each(3, i -> t.find(i, "user-1"));
            }),
        right(
            "@CachePut after a miss",
            new Outcome(3, 57, 0),
            t -> {
              t.each(60, i -> t.filled(i, "ann"));
            }),
        right(
            "a listener that refreshes values which hold a time",
            new Outcome(0, 3, 0),
            t -> {
              t.each(3, i -> listener(() -> t.cache(i, "prices").put("rate", new Rate(i))));
              t.each(3, i -> rate(t, i));
            }),
        // A cache that is the only store of something keeps it, although nobody has excluded it.
        right(
            "a counter",
            new Outcome(3, 27, 0),
            t -> {
              t.each(
                  30,
                  i ->
                      t.cache(i, "users")
                          .put("ann", t.aside(i, "ann", Integer.class, () -> 0) + 1));
            }),
        right(
            "a bucket that is put back",
            new Outcome(3, 27, 0),
            t -> {
              t.each(
                  30,
                  i -> {
                    var bucket = t.aside(i, "ann", AtomicInteger.class, AtomicInteger::new);
                    bucket.incrementAndGet();
                    t.cache(i, "users").put("ann", bucket);
                  });
            }),
        right(
            "a table that requests fill",
            new Outcome(0, 3, 0),
            t -> {
              t.each(6, i -> t.cache(i, "countries").put("NZ", new Rate(i)));
              t.each(3, i -> t.table(i, "NZ"));
            }),
        right(
            "a scheduled table",
            new Outcome(0, 3, 0),
            t -> {
              t.each(6, i -> t.scheduled(i, () -> t.cache(i, "countries").put("NZ", new Rate(i))));
              t.each(3, i -> t.table(i, "NZ"));
            }),
        right(
            "a scheduled table that looks before it puts",
            new Outcome(0, 3, 0),
            t -> {
              t.each(
                  6,
                  i ->
                      t.scheduled(
                          i,
                          () -> {
                            if (!new Rate(i)
                                .equals(t.cache(i, "countries").get("NZ", Rate.class))) {
                              t.cache(i, "countries").put("NZ", new Rate(i));
                            }
                          }));
              t.each(3, i -> t.table(i, "NZ"));
            }),
        right(
            "a table that a bean fills with get and put before the start",
            new Outcome(0, 1, 0),
            t -> {
              t.replace(0, early -> fillIfAbsent(early.cache("countries"), "NZ"));
              t.table(0, "NZ");
            }),
        right(
            "a table that a listener fills again after a clear",
            new Outcome(0, 1, 0),
            t -> {
              Runnable fill =
                  () -> listener(() -> t.cache(1, "countries").put("NZ", "New Zealand"));
              listener(() -> t.cache(1, "countries").get("NZ"));
              t.each(1, _ -> t.cache(0, "countries").clear());
              fill.run();
              t.table(1, "NZ");
            }),
        // Limits. Each makes the same calls as a program above that needs the opposite.
        limit(
            "a change of what was just missed",
            "it looks like an access token: evict first",
            new Outcome(2, 3, 2),
            t -> {
              t.each(2, i -> t.aside(i + 1, "ann"));
              t.cache(0, "users").get("ann");
              t.each(1, _ -> t.cache(0, "users").put("ann", t.revoke("ann")));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        limit(
            "a change in place, in a cache without a loader",
            "it looks like a bucket: evict first",
            new Outcome(3, 4, 2),
            t -> {
              t.each(3, i -> t.aside(i, "ann"));
              var ann = t.aside(0, "ann");
              ann.role = t.revoke("ann").role;
              t.each(1, _ -> t.cache(0, "users").put("ann", ann));
              t.each(3, i -> t.aside(i, "ann"));
            }),
        limit(
            "a write-through of a number, in a cache without a loader",
            "it looks like a counter: evict first",
            new Outcome(3, 1, 0),
            t -> {
              t.each(3, i -> t.aside(i, "tea", Integer.class, () -> 7));
              t.each(1, _ -> t.cache(0, "users").put("tea", 6));
              assertThat(t.aside(1, "tea", Integer.class, () -> 6)).isEqualTo(7);
            }),
        limit(
            "a counter in a record",
            "it looks like a write-through: exclude the cache",
            new Outcome(30, 0, 0),
            t -> {
              t.each(
                  30,
                  i ->
                      t.cache(i, "users")
                          .put(
                              "ann",
                              new Rate(
                                  t.aside(i, "ann", Rate.class, () -> new Rate(0)).time + i + 1)));
            }),
        limit(
            "a scheduled refresh of values that hold a time",
            "it looks like a claimed row: put into the native cache",
            new Outcome(2, 1, 0),
            t -> {
              t.each(3, i -> t.scheduled(i, () -> t.cache(i, "prices").put("rate", new Rate(i))));
              t.each(3, i -> rate(t, i));
            }),
        limit(
            "a refresh of more than 10,000 keys in one transaction",
            "it is more than a transaction keeps: put after the commit",
            new Outcome(2, 1, 0),
            t -> {
              t.each(3, i -> t.scheduled(i, () -> t.inTransaction(i, () -> warmUp(t, i, 10_001))));
              t.each(3, i -> t.find(i, "user-1"));
            }));
  }

  /** An instance crashes before it has sent the eviction of Ann's row. */
  private static Stream<Program> programsWithACrash() {
    return Stream.of(
        right(
            "@Cacheable and a crash",
            new Outcome(5, 0, 0),
            t -> {
              t.each(3, i -> t.find(i, "ann"));
              t.crash();
              t.each(2, i -> t.find(i, "ann"));
            }),
        right(
            "cache-aside and a crash",
            new Outcome(5, 0, 0),
            t -> {
              t.each(3, i -> t.aside(i, "ann"));
              t.crash();
              t.each(2, i -> t.aside(i, "ann"));
            }),
        right(
            "a put on another thread than the miss, and a crash",
            new Outcome(5, 0, 0),
            t -> {
              t.each(3, i -> t.reactively(i, "ann"));
              t.crash();
              t.each(2, i -> t.reactively(i, "ann"));
            }),
        right(
            "@CachePut after a miss, and a crash",
            new Outcome(5, 0, 0),
            t -> {
              t.each(3, i -> t.filled(i, "ann"));
              t.crash();
              t.each(2, i -> t.filled(i, "ann"));
            }),
        right(
            "warmed copies whose first miss comes after a crash",
            new Outcome(3, 0, 0),
            t -> {
              t.each(3, i -> t.cache(i, "users").put("ann", t.row("ann")));
              t.crash();
              t.each(1, _ -> t.aside(0, "bob"));
              assertThat(t.on(1).cleared).containsOnlyOnce("users SENDER_FAILED");
              t.each(2, i -> t.aside(i, "ann"));
            }),
        right(
            "a table and a crash",
            new Outcome(0, 4, 0),
            t -> {
              t.each(3, i -> t.replace(i, early -> fillIfAbsent(early.cache("countries"), "NZ")));
              t.each(3, i -> fill(t.cache(i, "countries"), "one-time code " + i));
              t.crash();
              t.each(2, i -> t.table(i, "NZ"));
              t.each(2, i -> t.table(i, "one-time code " + i));
              assertThat(t.on(0).cleared).noneMatch(it -> it.startsWith("countries"));
            }),
        right(
            "a table whose instance is cut off, and later restarts its node",
            new Outcome(0, 1, 0),
            t -> {
              fill(t.cache(0, "countries"), "NZ");
              t.on(0).node.pause(Duration.ofMinutes(10));
              t.shop.cluster.advance(Duration.ofMinutes(11));
              t.on(0).memberlist().shutdown();
              t.each(1, _ -> t.on(0).node.restart());
              t.table(0, "NZ");
            }),
        right(
            "a load on two threads that a crash overlaps",
            new Outcome(1, 0, 0),
            t -> {
              t.cache(0, "users").get("ann");
              var old = t.row("ann");
              t.revoke("ann");
              t.on(2).node.kill();
              t.shop.cluster.advance(Duration.ofSeconds(20));
              onAnotherThread(() -> t.cache(0, "users").put("ann", old));
              t.reactively(0, "ann");
            }),
        limit(
            "a table whose eviction a crash has lost",
            "it is stale as without the starter: listen for CacheClearedEvent",
            new Outcome(0, 2, 2),
            t -> {
              t.each(3, i -> t.cache(i, "countries").put("ann", t.row("ann")));
              t.crash();
              t.each(2, i -> t.table(i, "ann"));
            }),
        right(
            "a table that a listener of CacheClearedEvent fills again without a deleted row",
            new Outcome(0, 2, 0),
            t -> {
              t.each(
                  3,
                  i -> {
                    fill(t.cache(i, "countries"), "NZ", "deleted");
                    t.on(i).onCacheCleared(name -> fill(t.cache(i, name), "NZ"));
                  });
              t.crash();
              t.each(2, i -> assertThat(t.table(i, "NZ")).isNotNull());
              t.each(2, i -> assertThat(t.table(i, "deleted")).isNull());
            }));
  }

  /** Code that every instance may run calls {@code clear()}, and then {@code put}. */
  private static Stream<Program> programsThatClear() {
    return Stream.of(
        right(
            "a table that a scheduled method reloads",
            new Outcome(0, 3, 0),
            t -> {
              t.each(6, i -> t.scheduled(i, () -> reload(t.cache(i, "countries"))));
              t.each(3, i -> t.table(i, "NZ"));
            }),
        right(
            "the same in a transaction",
            new Outcome(0, 3, 0),
            t -> {
              t.each(
                  3,
                  i ->
                      t.scheduled(
                          i, () -> t.inTransaction(i, () -> reload(t.cache(i, "countries")))));
              t.each(3, i -> t.table(i, "NZ"));
            }),
        right(
            "a table that a listener invalidates and fills",
            new Outcome(0, 3, 0),
            t -> {
              t.each(
                  3,
                  i ->
                      listener(() -> {
                        t.cache(i, "countries").invalidate();
                        fill(t.cache(i, "countries"), "NZ");
                      }));
              t.each(3, i -> t.table(i, "NZ"));
            }),
        right(
            "a table that a bean and a runner reload, in a rollout",
            new Outcome(0, 3, 0),
            t -> {
              Consumer<Instance> reload = it -> reload(it.cache("countries"));
              t.each(3, i -> t.replace(i, reload, reload));
              t.each(3, i -> t.table(i, "NZ"));
            }),
        right(
            "a runner that resets all caches, and fills a table",
            new Outcome(3, 3, 0),
            t -> {
              t.each(3, i -> fill(t.cache(i, "countries"), "NZ"));
              t.each(2, i -> t.aside(i + 1, "ann"));
              t.revoke("ann");
              t.replace(
                  0,
                  _ -> {},
                  it -> {
                    it.context.getBean(CacheManager.class).resetCaches();
                    fill(it.cache("countries"), "NZ");
                  });
              t.each(3, i -> t.table(i, "NZ"));
              t.aside(1, "ann");
            }),
        right(
            "an importer whose transaction is still open at the first miss",
            new Outcome(2, 0, 0),
            t -> {
              Runnable clearAndChange =
                  () -> {
                    t.cache(0, "users").clear();
                    onAnotherThread(() -> t.each(1, _ -> t.aside(1, "bob")));
                    onAnotherThread(() -> t.cache(1, "users").putIfAbsent("ann", t.row("ann")));
                    t.revoke("ann");
                  };
              t.each(1, _ -> t.scheduled(0, () -> t.inTransaction(0, clearAndChange)));
              t.aside(1, "ann");
            }),
        right(
            "a loop over getCacheNames() on an instance that has never read",
            new Outcome(4, 0, 0),
            t -> {
              t.each(2, i -> t.find(i + 1, "ann"));
              t.revoke("ann");
              var manager = t.on(0).context.getBean(CacheManager.class);
              t.each(1, _ -> manager.getCacheNames().forEach(it -> manager.getCache(it).clear()));
              t.each(2, i -> t.find(i + 1, "ann"));
            }),
        limit(
            "a scheduled method that has claimed its work, and clears a table",
            "it looks like a reload: use @RunOnCoordinator, or evict",
            new Outcome(0, 1, 0),
            t -> {
              t.each(3, i -> fill(t.cache(i, "countries"), "NZ"));
              t.each(1, _ -> t.scheduled(0, () -> t.cache(0, "countries").clear()));
              t.table(1, "NZ");
            }),
        right(
            "a scheduled method that clears and warms if it is the coordinator",
            new Outcome(0, 1, 0),
            t -> {
              t.each(3, i -> t.cache(i, "countries").put("ann", t.row("ann")));
              t.scheduled(
                  0,
                  () -> {
                    CodeRun.askedForWork();
                    t.cache(0, "countries").clear();
                    t.cache(0, "countries").put("ann", t.revoke("ann"));
                  });
              t.shop.settle();
              t.each(3, i -> t.table(i, "ann"));
            }),
        right(
            "an importer that clears and warms 200 rows before the first miss",
            new Outcome(3, 0, 0),
            t -> {
              t.each(3, i -> t.scheduled(i, () -> importRows(t, i)));
              t.revoke("user-0");
              t.each(1, _ -> t.scheduled(0, () -> importRows(t, 0)));
              t.shop.cluster.advance(Duration.ofHours(1));
              t.each(1, _ -> t.aside(1, "added later"));
              t.each(2, i -> t.aside(i + 1, "user-0"));
            }),
        right(
            "a poller that clears copies before its instance's first request",
            new Outcome(5, 0, 0),
            t -> {
              t.each(2, i -> t.reactively(i + 1, "ann"));
              t.revoke("ann");
              t.each(1, _ -> t.scheduled(0, () -> t.cache(0, "users").clear()));
              t.each(3, i -> t.reactively(i, "ann"));
            }),
        right(
            "the same on a worker, which never gets a request",
            new Outcome(4, 0, 0),
            t -> {
              t.each(2, i -> t.reactively(i + 1, "ann"));
              t.revoke("ann");
              t.each(1, _ -> t.scheduled(0, () -> t.cache(0, "users").clear()));
              t.each(2, i -> t.reactively(i + 1, "ann"));
            }),
        right(
            "the same before the first miss in a cache that was warmed",
            new Outcome(2, 0, 0),
            t -> {
              t.each(1, _ -> t.cache(1, "users").put("ann", t.row("ann")));
              t.revoke("ann");
              t.each(1, _ -> t.scheduled(0, () -> t.cache(0, "users").clear()));
              t.each(1, _ -> t.reactively(1, "bob"));
              t.each(1, _ -> t.reactively(1, "ann"));
            }),
        right(
            "a migration that clears copies in the startup",
            new Outcome(4, 0, 0),
            t -> {
              t.find(1, "ann");
              t.each(1, _ -> t.aside(1, "ann"));
              t.revoke("ann");
              t.replace(
                  0, early -> List.of("prices", "users").forEach(it -> early.cache(it).clear()));
              t.find(1, "ann");
              t.aside(1, "ann");
            }),
        right(
            "a request that clears a table",
            new Outcome(0, 0, 0),
            t -> {
              t.each(3, i -> fill(t.cache(i, "countries"), "NZ"));
              t.each(1, _ -> t.cache(0, "countries").clear());
              t.each(3, i -> t.table(i, "NZ"));
            }),
        right(
            "a table that the startup fills if absent, and to which a request adds a row",
            new Outcome(0, 2, 0),
            t -> {
              t.replace(0, early -> fillIfAbsent(early.cache("countries"), "NZ"));
              t.each(1, _ -> fillIfAbsent(t.cache(0, "countries"), "PE"));
              t.table(0, "NZ");
              t.table(0, "PE");
            }));
  }

  private static Program right(String name, Outcome outcome, Consumer<CacheTrio> code) {
    return new Program(name, outcome, code);
  }

  private static Program limit(String name, String why, Outcome outcome, Consumer<CacheTrio> code) {
    return new Program("limit: " + name + "; " + why, outcome, code);
  }

  private static void warmUp(CacheTrio trio, int instance, int size) {
    var cache = trio.cache(instance, "prices");
    IntStream.range(0, size).forEach(i -> cache.put("user-" + i, trio.row("user-" + i)));
  }

  private static void fill(Cache table, String... keys) {
    Stream.of(keys).forEach(key -> table.put(key, "name of " + key));
  }

  private static void reload(Cache table) {
    table.clear();
    fill(table, "NZ");
  }

  private static void fillIfAbsent(Cache table, String key) {
    if (table.get(key) == null) {
      fill(table, key);
    }
  }

  private static void importRows(CacheTrio trio, int instance) {
    var cache = trio.cache(instance, "users");
    cache.clear();
    IntStream.range(0, 200).forEach(i -> cache.put("user-" + i, trio.row("user-" + i)));
  }

  private static void rate(CacheTrio trio, int instance) {
    trio.read(() ->
        trio.on(instance).prices().byId("rate", () -> new Rate(trio.shop.loads.incrementAndGet())));
  }

  /** {@code -Dcache.kinds} is a regular expression that selects kinds, for mutation testing. */
  static Stream<Arguments> programsInEachKind() {
    var selected = System.getProperty("cache.kinds", ".*");
    var kinds = Stream.of(Kind.values()).filter(kind -> kind.name().matches(selected)).toList();
    return Stream.of(programs(), programsWithACrash(), programsThatClear())
        .flatMap(Function.identity())
        .flatMap(it -> kinds.stream().map(kind -> Arguments.of(it, kind)));
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("programsInEachKind")
  void showsItsLoadsHitsAndStaleReads(Program program, Kind kind) {
    try (var trio = new CacheTrio(kind)) {
      program.code.accept(trio);

      assertThat(trio.outcome()).as("%s, %s", program, kind).isEqualTo(program.outcome);
    }
  }
}
