package io.memberlist.spring.internal.cache.shared;

import io.memberlist.cluster.internal.CodeRun.Runners;
import io.memberlist.spring.internal.cache.keys.KeyCodec;
import io.memberlist.spring.internal.cache.proxies.Intercepted;
import io.memberlist.spring.internal.cache.proxies.Proxies;
import io.memberlist.spring.internal.cache.proxies.Proxies.Call;
import io.memberlist.spring.internal.cache.shared.LastRead.Kind;
import io.memberlist.spring.internal.cache.stores.Decorators;
import io.memberlist.spring.internal.cache.stores.Store;
import io.memberlist.spring.internal.cache.stores.Stores;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/** Handles the calls to the proxy of one cache, and applies {@link PutKind}. Thread-safe. */
final class CacheCalls implements Proxies.CacheAdvice {

  private final SharedCaches caches;
  private final String name;

  /** The cache with its decorator, if it has one. */
  private final Cache target;

  private final Cache store;
  private final boolean storeLoads;

  /** Keeps the misses of two layers with one name apart. A remote store may have many objects. */
  private final int layer;

  @SuppressWarnings("ThreadLocalUsage") // Each cache has its own.
  private final ThreadLocal<LastRead> lastRead = ThreadLocal.withInitial(LastRead::new);

  private final Cache proxy;
  private volatile SharedCache shared;

  /** The same once it is known to have a loader, which saves each hit the question. */
  private volatile @Nullable SharedCache withLoader;

  CacheCalls(SharedCaches caches, String name, Cache cache) {
    this.caches = caches;
    this.name = name;
    target = Decorators.withoutInnerProxy(cache);
    store = Decorators.unwrap(cache);
    shared = caches.share(name, store);
    storeLoads = Store.of(store).loads();
    layer = System.identityHashCode(Stores.isLocal(store) ? store : store.getClass());
    proxy = Proxies.ofCache(target, this);
  }

  /** Returns the handler of a cache, or null unless the cache is itself the starter's proxy. */
  static @Nullable CacheCalls of(Cache cache) {
    return cache instanceof Intercepted intercepted
            && intercepted.memberlistAdvice() instanceof CacheCalls calls
            && calls.proxy == cache
        ? calls
        : null;
  }

  Cache proxy() {
    return proxy;
  }

  Cache target() {
    return target;
  }

  /** Shares the cache again if the application goes on using it after its removal. */
  SharedCache shared() {
    var known = shared;
    if (known.isRemoved()) {
      known = caches.share(name, store);
      shared = known;
    }
    return known;
  }

  /** Like {@link #shared}, for a call that has a loader. */
  SharedCache sharedWithLoader() {
    var known = shared();
    if (known != withLoader) {
      caches.reloadDetector().filled(known, Filling.BY_LOADER);
      withLoader = known;
    }
    return known;
  }

  @Override
  public @Nullable Object around(Call call) throws Throwable {
    var arguments = call.arguments();
    var types = call.method().getParameterTypes();
    var key = types.length > 0 && types[0] == Object.class ? arguments[0] : null;
    return switch (call.name()) {
      // The effect of a subclass's overload is unknown, so it is sent as a clear.
      case "evict", "evictIfPresent", "clear", "invalidate" ->
          evict(call, types.length == 1 ? key : null);
      case "put", "putIfAbsent" ->
          key == null || types.length < 2 ? call.proceed() : put(call, key, arguments[1]);
      case "get", "retrieve" -> key == null ? call.proceed() : read(call, key);
      default -> call.proceed();
    };
  }

  private @Nullable Object evict(Call call, @Nullable Object key) throws Throwable {
    // A cache around this one is passing a received eviction on, which must not reach a store that
    // all instances use, nor a writer.
    if (caches.sender().isApplying()) {
      if (!caches.managers().isSharedStore(store)) {
        shared().loads().drop(store, key);
      }
      return call.method().getReturnType() == boolean.class ? false : null;
    }
    if (key == null) {
      return caches.sender().clear(call, List.of(shared()), ClearKind.of(caches.runners()));
    }
    var known = shared();
    supersedeMisses(known, key);
    return caches.sender().evict(call, known, key);
  }

  private @Nullable Object read(Call call, Object key) throws Throwable {
    var arguments = call.arguments();
    var second = arguments.length == 2 ? arguments[1] : null;
    boolean async = call.name().equals("retrieve");
    if (!async && second instanceof Callable<?> loader) {
      return sharedWithLoader().loads().get(call, store, key, loader);
    }
    if (async && second instanceof Supplier<?> loader) {
      return sharedWithLoader().loads().retrieve(call, store, key, loader);
    }
    long moment = shared().history().moment();
    var result = call.proceed();
    if (async && result instanceof CompletableFuture<?> later) {
      mayHaveLoaded(key, later, moment);
      return call.method().getReturnType() == CompletableFuture.class ? watch(key, later) : later;
    }
    boolean typed = second instanceof Class;
    if (result == null) {
      readNull(key, typed, moment);
    } else {
      hit(key, !typed && result instanceof Cache.ValueWrapper it ? it.get() : result, moment);
    }
    return result;
  }

  @Override
  public Cache.@Nullable ValueWrapper get(Object key) {
    long moment = shared().history().moment();
    var found = target.get(key);
    if (found == null) {
      missed(key);
    } else {
      hit(key, found.get(), moment);
    }
    return found;
  }

  @Override
  public @Nullable Object get(Object key, @Nullable Class<?> type) {
    long moment = shared().history().moment();
    var value = target.get(key, type);
    if (value == null) {
      readNull(key, true, moment);
    } else {
      hit(key, value, moment);
    }
    return value;
  }

  @Override
  public @Nullable Object get(Object key, Callable<?> loader) {
    var known = sharedWithLoader();
    long moment = known.history().moment();
    var value = known.loads().get(target, store, key, loader);
    lastRead.get().note(Kind.HIT, key, value, moment);
    return value;
  }

  /** Notes a read that began at a moment and has found a value. */
  void hit(Object key, @Nullable Object value, long moment) {
    var last = lastRead.get();
    if (last.was(Kind.MISS, key)) {
      supersedeMisses(shared(), key);
    }
    last.note(Kind.HIT, key, value, moment);
    mayHaveLoaded(key, value, moment);
  }

  /** A store's own load looks like a hit, and a clear skips the entry that it is loading. */
  void mayHaveLoaded(Object key, @Nullable Object value, long moment) {
    if (storeLoads) {
      shared().loads().discardIfOutdated(store, key, value, moment);
    }
  }

  /** A typed read also returns null for a null that is cached. */
  private void readNull(Object key, boolean typed, long moment) {
    if (typed && isKnownToHave(key)) {
      hit(key, null, moment);
    } else {
      missed(key);
    }
  }

  private boolean isKnownToHave(Object key) {
    return Stores.isLocal(store) && Store.of(store).contains(key);
  }

  /** Other stores than maps and Caffeine may report a miss only when the future completes. */
  private CompletableFuture<?> watch(Object key, CompletableFuture<?> read) {
    return Stores.isMapOrCaffeine(store)
        ? read
        : read.whenComplete((found, failure) -> {
          if (found == null && failure == null) {
            missed(key);
          }
        });
  }

  private void missed(Object key) {
    var known = shared();
    known.learn(key);
    known.history().misses().add(fingerprint(key), known.history().moment());
    lastRead.get().note(Kind.MISS, key, null, KeyHistory.NEVER);
  }

  private boolean supersedeMisses(SharedCache known, Object key) {
    var misses = known.history().misses();
    return misses.hasHadAny() && misses.supersede(fingerprint(key));
  }

  private long fingerprint(Object key) {
    return KeyCodec.fingerprint(key) + layer;
  }

  private @Nullable Object put(Call call, Object key, @Nullable Object value) throws Throwable {
    var known = shared();
    known.learn(key);
    var runners = caches.runners();
    if (caches.sender().isMaking(known, key)) {
      // It is a @CachePut, or an outer cache has found it to be a change.
      if (supersedeMisses(known, key)) {
        caches.reloadDetector().missAnswered(known, runners);
      }
      return call.proceed();
    }
    var miss = takeMiss(known, key, runners);
    var read = lastRead.get();
    long readAt = miss != null ? miss.moment() : read.momentOf(Kind.HIT, key, value);
    boolean ifAbsent = call.name().equals("putIfAbsent");
    var anywhere = known.filling().anywhere();
    var kind =
        PutKind.of(
            ifAbsent || (miss != null && miss.answered()),
            runners,
            known.filling().here(),
            anywhere,
            () -> countsOrPutsBack(key, value, read));

    var result = kind == PutKind.CHANGE ? caches.sender().put(call, known, false) : call.proceed();

    if (kind.isProvisional() && !anywhere.reloads()) {
      afterPut(true, () -> caches.sender().putUnsent(known, key));
    }
    read.note(Kind.PUT, key, value, known.history().moment());
    if (readAt != KeyHistory.NEVER && isCopy(known.filling(), miss != null)) {
      afterPut(!ifAbsent, () -> known.loads().discardIfOutdated(store, key, value, readAt));
    }
    return result;
  }

  /** Uses up the miss that a put follows, and learns from it how the cache is filled. */
  private UnansweredMisses.@Nullable Found takeMiss(
      SharedCache known, Object key, Runners runners) {
    var miss = known.history().misses().take(fingerprint(key), runners == Runners.ONE);
    if (miss != null && miss.answered()) {
      caches.reloadDetector().missAnswered(known, runners);
      if (miss.own()) {
        var filling = runners == Runners.ONE ? Filling.BY_REQUESTS : Filling.BY_COMMON_CODE;
        caches.reloadDetector().filled(known, filling);
      }
    }
    return miss;
  }

  /** Returns whether a value that is put after a miss or a hit can be loaded again if dropped. */
  private static boolean isCopy(KnownFilling filling, boolean afterMiss) {
    return afterMiss
        ? filling.loadsAgain() || filling.anywhere() == Filling.BY_COMMON_CODE
        : filling.reloads();
  }

  /**
   * Returns whether a put counts, or puts back the object that the entry holds. Only maps and
   * Caffeine can show that object. For other stores, the thread's last read stands for it.
   */
  @SuppressWarnings("ReferenceEquality") // An entity may equal its old version.
  private boolean countsOrPutsBack(Object key, @Nullable Object value, LastRead read) {
    boolean wasHeld = read.was(Kind.HIT, key) || read.was(Kind.PUT, key);
    if (Stores.isLocal(store) ? !isKnownToHave(key) : !wasHeld) {
      return false;
    } else if (value instanceof Integer || value instanceof Long) {
      return true;
    } else if (Stores.showsValues(store)) {
      var held = Stores.peek(store, key);
      return held != null && held.get() == value;
    }
    long readAt =
        Math.min(read.momentOf(Kind.HIT, key, value), read.momentOf(Kind.PUT, key, value));
    return readAt != KeyHistory.NEVER
        && !shared().history().isChanged(readAt, key, Thread.currentThread().threadId());
  }

  /**
   * Checks what a put has stored. This comes after the put, so that an eviction either finds the
   * entry or is noticed by the check.
   *
   * @param deferrable whether a transaction-aware cache makes that put only after the commit
   */
  void afterPut(boolean deferrable, Runnable check) {
    if (deferrable) {
      Decorators.afterPut(target, check);
    } else {
      check.run();
    }
  }

  Cache store() {
    return store;
  }
}
