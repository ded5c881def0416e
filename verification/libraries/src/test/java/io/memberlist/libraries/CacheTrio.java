package io.memberlist.libraries;

import io.memberlist.cluster.internal.CodeRun;
import io.memberlist.cluster.internal.CodeRun.Runners;
import io.memberlist.libraries.CachingShop.Instance;
import io.memberlist.libraries.CachingShop.Kind;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.springframework.cache.Cache;

/**
 * Three instances in virtual time, which count the loads, hits and stale reads of a program. An
 * instance is given by any number, so that requests go to the three in turn.
 */
final class CacheTrio implements AutoCloseable {

  record Outcome(int loads, int hits, int stale) {}

  /** Like an entity, it is mutable, and its id decides whether it equals another. */
  static final class Account implements Serializable {
    private static final long serialVersionUID = 1;

    final String id;
    String role;

    Account(String id, String role) {
      this.id = id;
      this.role = role;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Account it && it.id.equals(id);
    }

    @Override
    public int hashCode() {
      return id.hashCode();
    }
  }

  final CachingShop shop;
  private final List<Instance> all = new ArrayList<>();

  /** Keeps the rows reachable, so that no outcome depends on the garbage collector. */
  private final List<Account> rows = new ArrayList<>();

  private int hits;
  private int stale;

  CacheTrio(Kind kind) {
    shop = new CachingShop(kind::manager, 1);
    for (int i = 0; i < 3; i++) {
      all.add(shop.start());
    }
  }

  Instance on(int instance) {
    return all.get(instance % 3);
  }

  Cache cache(int instance, String name) {
    return on(instance).cache(name);
  }

  /** Replaces an instance with a new one, whose startup runs code before its node starts. */
  void replace(int instance, Consumer<Instance> beforeItsNodeStarts) {
    replace(instance, beforeItsNodeStarts, _ -> {});
  }

  void replace(int instance, Consumer<Instance> beforeItsNodeStarts, Consumer<Instance> runner) {
    on(instance).memberlist().leave(Duration.ofSeconds(5));
    on(instance).memberlist().shutdown();
    all.set(instance, shop.start(beforeItsNodeStarts, runner));
    shop.settle();
  }

  /** Kills the last instance, which has changed Ann's row and has not lived to evict it. */
  void crash() {
    revoke("ann");
    on(2).node.kill();
    shop.cluster.advance(Duration.ofMinutes(1));
  }

  /** Makes requests one after another, each when the evictions of the last have arrived. */
  void each(int requests, IntConsumer request) {
    for (int i = 0; i < requests; i++) {
      request.accept(i);
      shop.settle();
    }
  }

  /** Returns a row without counting a load. */
  Account row(String id) {
    rows.add(new Account(id, shop.database.getOrDefault(id, "admin")));
    return rows.getLast();
  }

  Account load(String id) {
    shop.loads.incrementAndGet();
    return row(id);
  }

  Account revoke(String id) {
    shop.database.put(id, "revoked");
    return row(id);
  }

  /** Counts a read, which is a hit if it has found a value without a load. */
  <T> T read(Supplier<T> read) {
    int before = shop.loads.get();
    var value = read.get();
    hits += value != null && shop.loads.get() == before ? 1 : 0;
    stale += value instanceof Account it && !it.role.equals(row(it.id).role) ? 1 : 0;
    return value;
  }

  /** Reads through {@code @Cacheable}. */
  Account find(int instance, String id) {
    return read(() -> on(instance).prices().byId(id, () -> load(id)));
  }

  /** Reads with {@code get}, and puts what it loads after a miss. */
  Account aside(int instance, String id) {
    return aside(instance, id, Account.class, () -> row(id));
  }

  /** Like that, but puts on another thread, as reactive code does. */
  Account reactively(int instance, String id) {
    return read(() -> {
      var found = cache(instance, "users").get(id, Account.class);
      var value = found != null ? found : load(id);
      if (found == null) {
        CachingShop.onAnotherThread(() -> cache(instance, "users").put(id, value));
      }
      return value;
    });
  }

  /** Like that, but puts with {@code @CachePut}. */
  Account filled(int instance, String id) {
    return read(() ->
        Objects.requireNonNullElseGet(
            cache(instance, "filled").get(id, Account.class),
            () -> on(instance).prices().fill(id, () -> load(id))));
  }

  <T> T aside(int instance, String key, Class<T> type, Supplier<T> load) {
    return read(() -> {
      var value = cache(instance, "users").get(key, type);
      if (value == null) {
        shop.loads.incrementAndGet();
        value = load.get();
        cache(instance, "users").put(key, value);
      }
      return value;
    });
  }

  /** Reads a table, which nothing loads again. */
  Object table(int instance, String key) {
    return read(() -> cache(instance, "countries").get(key, Object.class));
  }

  void scheduled(int instance, Runnable code) {
    on(instance).scheduled(code);
  }

  static void listener(Runnable code) {
    try (var _ = CodeRun.begin(Runners.ALL)) {
      code.run();
    }
  }

  void inTransaction(int instance, Runnable code) {
    on(instance).transactions("first").executeWithoutResult(_ -> code.run());
  }

  Outcome outcome() {
    return new Outcome(shop.loads.get(), hits, stale);
  }

  @Override
  public void close() {
    shop.close();
  }
}
