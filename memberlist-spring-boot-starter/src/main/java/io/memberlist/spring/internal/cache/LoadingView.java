package io.memberlist.spring.internal.cache;

import io.memberlist.spring.internal.cache.Misses.Miss;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.Cache;

/**
 * A cache as one call of a {@code @Cacheable} method sees it. It ties the call's put to its miss,
 * however much later and on whichever thread the put comes.
 */
final class LoadingView implements Cache {

  private final CacheCalls calls;
  private final SharedCache shared;
  private final long evictionsBefore;

  /** Whatever hands the result to another thread also publishes this field. */
  private @Nullable Miss miss;

  private LoadingView(CacheCalls calls) {
    this.calls = calls;
    shared = calls.sharedWithLoader();
    evictionsBefore = shared.copies().misses().evictions();
  }

  /** Returns a view for one call if the cache is shared, and otherwise the cache. */
  static Cache of(Cache cache) {
    var calls = CacheCalls.of(cache);
    return calls == null ? cache : new LoadingView(calls);
  }

  @Override
  public @Nullable ValueWrapper get(Object key) {
    var found = calls.target().get(key);
    if (found == null) {
      miss = shared.beginLoad(key);
    }
    return found;
  }

  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    var found = calls.target().retrieve(key);
    if (found == null) {
      miss = shared.beginLoad(key);
    } else if (!found.isDone()) {
      shared.learn(key); // It may yet turn out to be a miss.
    }
    return found;
  }

  @Override
  public void put(Object key, @Nullable Object value) {
    shared.learn(key);
    var answered = miss == null ? Misses.unseen(key, evictionsBefore) : miss;
    if (shared.copies().isOutdated(answered)) {
      shared.copies().misses().end(answered);
    } else {
      calls.target().put(key, value);
      calls.filled(shared, key, answered, true);
    }
  }

  @Override
  public String getName() {
    return calls.target().getName();
  }

  @Override
  public Object getNativeCache() {
    return calls.target().getNativeCache();
  }

  @Override
  public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
    return calls.proxy().get(key, type);
  }

  @Override
  public <T> @Nullable T get(Object key, Callable<T> loader) {
    return calls.proxy().get(key, loader);
  }

  @Override
  public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
    return calls.proxy().retrieve(key, loader);
  }

  @Override
  public void evict(Object key) {
    calls.proxy().evict(key);
  }

  @Override
  public void clear() {
    calls.proxy().clear();
  }
}
