package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.Copies.Fill;
import io.memberlist.spring.internal.cache.Copies.Plain;
import io.memberlist.spring.internal.cache.Misses.Miss;
import io.memberlist.spring.internal.cache.Proxies.Call;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/** Handles the calls to the proxy of one cache, by the rules of {@link Copies}. Thread-safe. */
final class CacheCalls implements Proxies.CacheAdvice {

  private final SharedCaches caches;
  private final String name;

  /** The cache with its decorator, if it has one. */
  private final Cache target;

  private final Cache store;
  private final StoredEntries entries;
  private final Cache proxy;
  private volatile SharedCache shared;

  CacheCalls(SharedCaches caches, String name, Cache cache) {
    this.caches = caches;
    this.name = name;
    target = Decorators.withoutInnerProxy(cache);
    store = Decorators.unwrap(cache);
    shared = caches.share(name, store);
    entries = new StoredEntries(store, () -> shared.copies().misses());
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
    if (!known.copies().hasLoader()) {
      caches.loaderFound(known);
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
    if (caches.changes().isApplying()) {
      if (!caches.managers().isSharedStore(store)) {
        shared().loads().drop(store, key);
      }
      return call.method().getReturnType() == boolean.class ? false : null;
    }
    return caches.changes().make(call, shared(), key);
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
    long moment = entries.moment();
    var result = call.proceed();
    if (async && result instanceof CompletableFuture<?> later) {
      return call.method().getReturnType() == CompletableFuture.class ? watch(key, later) : later;
    }
    noteRead(key, result, second instanceof Class, moment);
    return result;
  }

  @Override
  public Cache.@Nullable ValueWrapper get(Object key) {
    long moment = entries.moment();
    var found = target.get(key);
    if (found == null) {
      missed(key);
    } else {
      entries.hit(key, found.get(), moment);
    }
    return found;
  }

  @Override
  public @Nullable Object get(Object key, @Nullable Class<?> type) {
    long moment = entries.moment();
    var value = target.get(key, type);
    noteRead(key, value, true, moment);
    return value;
  }

  @Override
  public @Nullable Object get(Object key, Callable<?> loader) {
    return sharedWithLoader().loads().get(target, store, key, loader);
  }

  private void noteRead(Object key, @Nullable Object result, boolean typed, long moment) {
    if (result == null) {
      // A typed read also returns null for a null that is cached.
      if (!typed || !entries.isKnownToHave(key)) {
        missed(key);
      }
    } else {
      entries.hit(
          key, !typed && result instanceof Cache.ValueWrapper it ? it.get() : result, moment);
    }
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
    known.copies().misses().addByHand(key);
  }

  private @Nullable Object put(Call call, Object key, @Nullable Object value) throws Throwable {
    var known = shared();
    known.learn(key);
    if (caches.changes().isMaking(known, key)) {
      return call.proceed(); // It is a @CachePut, or an outer cache has classified it.
    }
    boolean replaces = call.name().equals("put");
    var readAt = entries.readAt(key, value);
    var put = known.copies().classify(key, value, entries.replacedBy(key, value));
    if (known.dropEarlyEntriesBeforePut()) {
      caches.droppedEarlyEntries(known);
    }
    var result =
        put == Plain.CHANGE && replaces && known.canSendPut(key)
            ? caches.changes().make(call, known, key)
            : call.proceed();
    if (put instanceof Fill fill) {
      filled(known, key, fill.miss(), replaces);
    } else if (readAt.isPresent()) {
      afterPut(replaces, () -> known.endPutBack(store, key, readAt.getAsLong()));
    }
    return result;
  }

  /**
   * Discards a fill that is outdated. This comes after the put, so that an eviction either finds
   * the entry or is noticed here.
   *
   * @param deferrable whether a transaction-aware cache makes that put only after the commit
   */
  void filled(SharedCache known, Object key, Miss miss, boolean deferrable) {
    afterPut(deferrable, () -> known.endLoad(store, key, miss));
  }

  private void afterPut(boolean deferrable, Runnable check) {
    if (deferrable) {
      Decorators.afterPut(target, check);
    } else {
      check.run();
    }
  }
}
