package io.memberlist.spring.internal.cache.shared;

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

  /**
   * The moment and thread of the read. Whatever hands its result to another thread publishes them.
   */
  private long readAt;

  private long reader;

  LoadingView(CacheCalls calls) {
    this.calls = calls;
    shared = calls.sharedWithLoader();
  }

  @Override
  public @Nullable ValueWrapper get(Object key) {
    readAt = shared.history().moment();
    var found = calls.target().get(key);
    if (found == null) {
      missed(key);
    } else {
      calls.hit(key, found.get(), readAt);
    }
    return found;
  }

  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    readAt = shared.history().moment();
    var found = calls.target().retrieve(key);
    if (found == null) {
      missed(key);
    } else {
      if (!found.isDone()) {
        shared.learn(key); // A future may yet store its value under this key.
      }
      calls.mayHaveLoaded(key, found, readAt);
    }
    return found;
  }

  /** The key is learnt now, so that an eviction during the load can be read. */
  private void missed(Object key) {
    shared.learn(key);
    readAt = shared.history().moment();
    reader = Thread.currentThread().threadId();
  }

  @Override
  public void put(Object key, @Nullable Object value) {
    shared.learn(key);
    if (!shared.loads().isOutdatedLoad(key, value, readAt, reader)) {
      calls.target().put(key, value);
      calls.afterPut(true, () -> shared.loads().endLoad(calls.store(), key, value, readAt, reader));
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
  @SuppressWarnings("unchecked")
  public <T> @Nullable T get(Object key, Callable<T> loader) {
    return (T) calls.get(key, loader);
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
