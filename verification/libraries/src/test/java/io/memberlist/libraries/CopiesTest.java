package io.memberlist.libraries;

import static io.memberlist.libraries.CachingShop.onAnotherThread;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.libraries.CachingShop.Instance;
import io.memberlist.libraries.CachingShop.Kind;
import io.memberlist.spring.internal.cache.CacheEvictions;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.transaction.TransactionDefinition;

/** In virtual time: a cache that reloads keeps no stale copy, and loses no fresh one. */
@Tag("boot")
class CopiesTest {

  private CachingShop shop;
  private Instance a;
  private Instance b;

  private void start(Kind kind) {
    shop = new CachingShop(kind::manager, 1);
    a = shop.start();
    b = shop.start();
  }

  @AfterEach
  void end() {
    shop.close();
  }

  /** Changes a row on the first instance, and lets the eviction arrive. */
  private void change(String cache, String key) {
    shop.database.put(key, "new");
    a.cache(cache).evict(key);
    shop.settle();
  }

  @ParameterizedTest
  @EnumSource
  void fillsStayLocalAndAChangeEvicts(Kind kind) {
    start(kind);
    var all = List.of(a, b, shop.start());
    for (int i = 0; i < 12; i++) {
      var each = all.get(i % 3);
      each.cache("users").put("ann", each.user("ann")); // as Spring Security does
      each.price("tea");
      shop.settle();
    }
    assertThat(shop.loads).hasValue(6);

    shop.database.putAll(Map.of("ann", "new", "tea", "new"));
    a.user("ann");
    a.cache("users").put("ann", "new");
    a.cache("prices").put("tea", "new");
    shop.settle();

    assertThat(all).allMatch(it -> it.user("ann").equals("new") && it.price("tea").equals("new"));
    assertThat(shop.loads).hasValue(10);
  }

  @Test
  void aMissExcusesOnePutOnAnyThreadForThirtySeconds() {
    start(Kind.CAFFEINE);
    a.user("first");
    var keys = List.of("once", "twice", "late", "absent");
    keys.forEach(b::user);
    var users = a.cache("users");

    users.get("late");
    shop.cluster.advance(ofSeconds(31));
    users.put("late", "new");
    users.get("once");
    onAnotherThread(() -> users.put("once", "new"));
    users.get("twice");
    users.put("twice", "old");
    users.put("twice", "new");
    users.putIfAbsent("absent", "new");
    shop.settle();

    assertThat(keys)
        .filteredOn(key -> b.cache("users").get(key) != null)
        .containsExactly("once", "absent");
  }

  /** An event loop misses for each request that arrives during a load, and then puts for each. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void overlappingFillsOfOneKeyStayLocal(boolean putsOnAnotherThread) {
    start(Kind.CAFFEINE);
    var all = List.of(a, b, shop.start());
    all.forEach(each -> each.user("first"));
    shop.loads.set(0);

    for (int i = 0; i < 30; i++) {
      var users = all.get(i % 3).cache("users");
      Runnable fill = () -> users.put("ann", shop.load("ann"));
      Stream.of(users.get("ann"), users.get("ann"))
          .filter(Objects::isNull)
          .forEach(
              miss -> (putsOnAnotherThread ? (Runnable) () -> onAnotherThread(fill) : fill).run());
      shop.settle();
    }

    assertThat(shop.loads).hasValue(6);
  }

  /** Reads a user and puts it back, as Spring Security does. */
  private static void logIn(Instance instance, Runnable meanwhile) {
    var user = instance.user("ann");
    meanwhile.run();
    instance.cache("users").put("ann", user);
  }

  @ParameterizedTest
  @EnumSource
  void anObjectThatWasEvictedSinceItsHitIsNotPutBack(Kind kind) {
    start(kind);
    logIn(b, () -> {});
    logIn(b, () -> {});

    logIn(b, () -> change("users", "bob"));
    assertThat(b.cache("users").get("ann")).as("after another key's eviction").isNotNull();
    logIn(b, () -> b.cache("users").evict("ann"));
    assertThat(b.cache("users").get("ann")).as("after its own eviction").isNotNull();

    logIn(b, () -> change("users", "ann"));
    assertThat(b.user("ann")).isEqualTo("new");

    logIn(
        b,
        () -> {
          shop.database.put("ann", "newer");
          a.cache("users").clear();
          shop.settle();
        });
    assertThat(b.user("ann")).isEqualTo("newer");
  }

  @ParameterizedTest
  @EnumSource
  void norIsTheFirstObjectThatIsEverPutBack(Kind kind) {
    start(kind);
    b.user("ann");

    logIn(b, () -> change("users", "ann"));

    assertThat(b.user("ann")).isEqualTo("new");
  }

  @ParameterizedTest
  @EnumSource
  void aCachedNullIsNoMiss(Kind kind) {
    start(kind);
    for (var each : List.of(a, b)) {
      each.cache("users").get("ann");
      each.cache("users").put("ann", null);
    }

    assertThat(a.cache("users").get("ann", String.class)).isNull();
    a.cache("users").put("ann", "new");
    shop.settle();

    assertThat(b.cache("users").get("ann")).isNull();
  }

  @ParameterizedTest
  @EnumSource
  void stateIsLeftAlone(Kind kind) {
    start(kind);
    for (int i = 0; i < 6; i++) {
      var each = i % 2 == 0 ? a : b;
      each.cache("countries").put("NZ", "version " + i);
      var attempts = each.cache("users").get("ann", Integer.class);
      each.cache("users").put("ann", attempts == null ? 1 : attempts + 1);
      each.cache("users").put(new StringBuilder("a key that cannot be sent"), "value");
      shop.settle();
    }

    assertThat(a.cache("countries").get("NZ", String.class)).isEqualTo("version 4");
    assertThat(a.cache("users").get("ann", Integer.class)).isEqualTo(3);
  }

  private void assertOverlappingLoadIsDiscarded(
      String cache, BiFunction<String, Supplier<String>, String> read) {
    for (var key : List.of("rum", "tea")) {
      var unused =
          read.apply(
              key,
              () -> {
                a.cache(cache).evict("tea");
                shop.settle();
                return "old";
              });
    }

    assertThat(read.apply("tea", () -> "new")).isEqualTo("new");
    assertThat(read.apply("rum", () -> "new")).as("the load of another key").isEqualTo("old");
    b.cache(cache).invalidate();
    shop.settle();
  }

  @ParameterizedTest
  @EnumSource
  void aLoadThatOverlapsAnEvictionIsDiscarded(Kind kind) {
    start(kind);

    assertOverlappingLoadIsDiscarded("prices", b.prices()::plain);
    assertOverlappingLoadIsDiscarded("prices", b.prices()::ofNamedManager);
    assertOverlappingLoadIsDiscarded("prices", b.prices()::ofJCache);
    assertOverlappingLoadIsDiscarded(
        "users",
        (key, load) -> {
          if (b.cache("users").get(key) == null) {
            b.cache("users").put(key, load.get());
          }
          var found = b.cache("users").get(key, String.class);
          return found == null ? "old" : found;
        });
  }

  static Stream<Function<Instance, Object>> reads() {
    return Stream.of(
        each -> each.price("tea"),
        each -> each.cache("prices").get("tea").get(),
        each -> each.cache("prices").get("tea", String.class));
  }

  @ParameterizedTest
  @MethodSource("reads")
  void soIsThatOfTheStoresOwnLoaderWhichAClearSkips(Function<Instance, Object> read) {
    shop =
        new CachingShop(
            () -> {
              var manager = new CaffeineCacheManager();
              manager.setCacheSpecification("maximumSize=10");
              manager.setCacheLoader(key -> {
                var value = shop.load((String) key);
                if (shop.database.put("tea", "new") == null) {
                  onAnotherThread(() -> {
                    a.cache("prices").clear();
                    shop.settle();
                  });
                }
                return value;
              });
              return manager;
            },
            1);
    a = shop.start();
    b = shop.start();

    assertThat(List.of(read.apply(b), read.apply(b), read.apply(b)))
        .containsExactly("old", "new", "new");
    assertThat(shop.loads).hasValue(2);
  }

  @ParameterizedTest
  @EnumSource(names = {"MAP", "ASYNC_CAFFEINE"})
  void soIsThatOfAFutureOrAMono(Kind kind) {
    start(kind);
    var answer = new CompletableFuture<String>();
    var keys = List.of("future", "mono", "future kept", "mono kept");
    for (var key : keys) {
      var unused =
          key.startsWith("future")
              ? b.prices().future(key, answer)
              : b.prices().mono(key, answer).toFuture();
    }

    change("prices", "future");
    change("prices", "mono");
    onAnotherThread(() -> answer.complete("old"));

    assertThat(keys).map(b::price).containsExactly("new", "new", "old", "old");
  }

  @Test
  void soIsAFillThatATransactionDefers() {
    start(Kind.TRANSACTION_AWARE);

    b.transactions("first")
        .executeWithoutResult(status -> {
          List.of("tea", "rum").forEach(b::price);
          onAnotherThread(() -> change("prices", "tea"));
        });

    assertThat(b.cache("prices").get("rum")).isNotNull();
    assertThat(b.price("tea")).isEqualTo("new");
  }

  @Test
  void anotherThreadsEvictionDiscardsALoadButItsOwnDoesNot() {
    start(Kind.CAFFEINE);
    var prices = b.cache("prices");

    b.prices().plain("own", () -> after(prices::clear));
    b.prices().plain("tea", () -> after(() -> onAnotherThread(() -> prices.evict("tea"))));

    assertThat(prices.get("own")).isNotNull();
    assertThat(prices.get("tea")).isNull();
  }

  @ParameterizedTest
  @EnumSource
  void aPutAfterAnEvictionOfTheSameInstanceIsKept(Kind kind) {
    start(kind);
    b.user("first");
    var users = b.cache("users");
    onAnotherThread(() -> List.of("ann", "bob").forEach(users::get));

    users.evict("ann");
    users.put("ann", "new");
    assertThat(users.get("ann")).isNotNull();

    users.clear();
    users.put("bob", "new");
    assertThat(users.get("bob")).isNotNull();
  }

  @ParameterizedTest
  @EnumSource
  void aPutThatRestoresAnEarlierConstantIsAChange(Kind kind) {
    start(kind);
    var prices = a.cache("prices");
    prices.put("tea", "on sale");
    onAnotherThread(() -> prices.put("tea", "sold out"));
    shop.settle();
    b.prices().plain("tea", () -> "sold out");

    prices.put("tea", "on sale");
    shop.settle();

    assertThat(b.cache("prices").get("tea")).isNull();
  }

  private static String after(Runnable work) {
    work.run();
    return "old";
  }

  @ParameterizedTest
  @EnumSource
  void copiesFromBeforeTheStartAreDroppedAndAnnounced(Kind kind) {
    start(kind);

    var c =
        shop.start(early -> {
          early.cache("prices").put("tea", "old");
          early.cache("countries").put("NZ", "New Zealand");
          early.cache("users").put("tea", "old");
          change("prices", "tea");
        });

    assertThat(c.price("tea")).isEqualTo("new");
    assertThat(c.cache("users").get("tea", () -> shop.load("tea"))).isEqualTo("new");
    assertThat(c.cache("countries").get("NZ")).isNotNull();
    shop.settle();
    assertThat(c.cleared).containsExactly("prices NOT_OPEN", "users NOT_OPEN");
    assertThat(b.cleared).isEmpty();
  }

  @Test
  void theFirstFillLosesNoPutSinceTheStart() {
    start(Kind.CAFFEINE);
    var c = shop.start(early -> early.cache("users").put("ann", "old"));
    c.cache("users").put("eve", "only here");

    c.user("bob");

    assertThat(c.user("eve")).isEqualTo("only here");
  }

  @ParameterizedTest
  @EnumSource
  void anInstanceThatHasLeftKeepsNoCopies(Kind kind) {
    start(kind);
    b.cache("countries").put("NZ", "New Zealand");
    List.of("tea", "gin").forEach(b::price);

    b.memberlist().leave(ofSeconds(5));
    shop.settle();
    b.price("tea");
    b.prices().synced("rum", () -> "old");
    change("prices", "tea");
    change("prices", "gin");

    assertThat(List.of("tea", "gin")).extracting(b::price).containsOnly("new");
    assertThat(b.prices().synced("rum", () -> "new")).isEqualTo("new");
    assertThat(b.cache("countries").get("NZ")).isNotNull();
    b.memberlist().shutdown();
    b.node.restart();
    shop.settle();
    b.price("tea");
    assertThat(b.cache("prices").get("tea")).as("after a new start").isNotNull();
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aTableThatACrashHasSparedIsLoggedAndClearedAtItsFirstLoader(CapturedOutput output) {
    start(Kind.CAFFEINE);
    b.cache("countries").put("NZ", "old");
    b.cache("users").get("ann");

    a.node.kill();
    shop.cluster.advance(ofSeconds(60));

    assertThat(output.getAll().lines().filter(line -> line.contains("keeps its entries")))
        .singleElement()
        .asString()
        .contains("'countries'");
    assertThat(b.cache("countries").get("NZ", () -> "new")).isEqualTo("new");
  }

  record Sku(String code) implements Serializable {}

  @Test
  @SuppressWarnings("unchecked")
  void aRecordKeyThatOnlyTheJCacheHasSeenIsFound() {
    start(Kind.EHCACHE);
    var store = (javax.cache.Cache<Object, Object>) b.cache("users").getNativeCache();
    store.putAll(Map.of(new Sku("tea"), "old", new Sku("rum"), "old"));

    a.cache("users").evict(new Sku("tea"));
    shop.settle();

    assertThat(store.containsKey(new Sku("tea"))).isFalse();
    assertThat(store.containsKey(new Sku("rum"))).isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"CAFFEINE", "TRANSACTION_AWARE"})
  void tooManyEvictionsInATransactionBecomeOneAnnouncedClear(Kind kind) {
    start(kind);
    b.cache("countries").put("NZ", "old");
    b.price("tea");

    a.transactions("first")
        .executeWithoutResult(status -> {
          for (int i = 0; i < 10_001; i++) {
            a.cache("countries").evict(new SimpleKey(i, i));
            a.cache("prices").evict("rum");
          }
        });
    shop.settle();

    assertThat(b.cleared).containsExactly("countries DROPPED");
    assertThat(b.cache("countries").get("NZ")).isNull();
    assertThat(b.cache("prices").get("tea")).isNotNull();
    assertThat(a.context.getBean(CacheEvictions.class).overflows("countries")).isOne();
  }

  @Test
  void anEvictionIsRepeatedAtTheEndOfAScopeWithoutATransaction() {
    start(Kind.TRANSACTION_AWARE);
    var supports = a.transactions("first");
    supports.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);

    supports.executeWithoutResult(status -> {
      a.cache("prices").evict("tea");
      onAnotherThread(shop::settle);
      onAnotherThread(() -> b.price("tea"));
      shop.database.put("tea", "new");
    });
    shop.settle();

    assertThat(b.price("tea")).isEqualTo("new");
  }

  @Test
  void aResetOrRemovalReachesCachesThatOnlyOthersHave() {
    start(Kind.CAFFEINE);
    var manager = a.context.getBean(CaffeineCacheManager.class);
    List.of("one", "two").forEach(name -> b.cache(name).put("key", "old"));

    manager.removeCache("one");
    shop.settle();
    assertThat(b.cache("one").get("key")).isNull();
    assertThat(b.cache("two").get("key")).isNotNull();

    manager.resetCaches();
    shop.settle();
    assertThat(b.cache("two").get("key")).isNull();
  }

  @Test
  void aRemovedCacheThatStaysInUseStaysFresh() {
    start(Kind.CAFFEINE);
    var users = b.cache("users");
    users.put("ann", "old");

    b.context.getBean(CaffeineCacheManager.class).removeCache("users");
    assertThat(b.context.getBean(CacheEvictions.class).names()).doesNotContain("users");
    users.get("ann", () -> "old");
    change("users", "ann");

    assertThat(users.get("ann")).isNull();
  }
}
