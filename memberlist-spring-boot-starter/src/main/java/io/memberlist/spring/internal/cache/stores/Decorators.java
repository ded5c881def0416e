package io.memberlist.spring.internal.cache.stores;

import io.memberlist.spring.internal.cache.proxies.Intercepted;
import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Unwraps Spring's transaction-aware cache decorators. Works without spring-context-support. */
public final class Decorators {

  private static final boolean PRESENT =
      ClassUtils.isPresent(
          "org.springframework.cache.transaction.TransactionAwareCacheDecorator",
          Decorators.class.getClassLoader());

  private Decorators() {}

  /** Returns the underlying cache, without its short-lived decorators and proxies. */
  public static Cache unwrap(Cache cache) {
    if (cache instanceof Intercepted proxy) {
      return unwrap((Cache) proxy.getWrappedObject());
    }
    var target = PRESENT ? Transactional.target(cache) : cache;
    return target == cache ? cache : unwrap(target);
  }

  /**
   * Returns whether both are the same cache or decorate the same cache. A transaction-aware manager
   * may return a new decorator for each call.
   */
  public static boolean areAlike(Cache one, Cache other) {
    return one == other
        || (PRESENT
            && one.getClass() == other.getClass()
            && Transactional.target(one) == Transactional.target(other));
  }

  /**
   * Removes a proxy from inside a transaction-aware decorator, where it would send a second
   * eviction after the commit. The caller proxies the decorator instead, because a decorator does
   * not pass an eviction on if the commit's outcome is unknown.
   */
  public static Cache withoutInnerProxy(Cache cache) {
    return PRESENT && Transactional.target(cache) instanceof Intercepted
        ? Transactional.decorate(unwrap(cache))
        : cache;
  }

  /**
   * Returns whether the target is a decorator that defers this method until the transaction
   * commits.
   */
  public static boolean defers(Object target, String method) {
    if (target instanceof Intercepted proxy) {
      return defers(proxy.getWrappedObject(), method);
    }
    return PRESENT
        && target instanceof Cache cache
        && Transactional.target(cache) != cache
        && !method.equals("evictIfPresent")
        && !method.equals("invalidate")
        && TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.isActualTransactionActive();
  }

  /** Runs a task once the put that was just made has reached the store, or has been cancelled. */
  public static void afterPut(Cache target, Runnable task) {
    if (PRESENT && Transactional.target(target) != target) {
      Completion.add(task);
    } else {
      task.run();
    }
  }

  /** Loaded only if a decorator is in use, which needs spring-tx. */
  private record Completion(Runnable task) implements TransactionSynchronization {

    static void add(Runnable task) {
      if (TransactionSynchronizationManager.isSynchronizationActive()) {
        TransactionSynchronizationManager.registerSynchronization(new Completion(task));
      } else {
        task.run();
      }
    }

    @Override
    public void afterCompletion(int status) {
      task.run();
    }
  }

  private static final class Transactional {

    static Cache target(Cache cache) {
      return cache.getClass() == TransactionAwareCacheDecorator.class
          ? ((TransactionAwareCacheDecorator) cache).getTargetCache()
          : cache;
    }

    static Cache decorate(Cache cache) {
      return new TransactionAwareCacheDecorator(cache);
    }
  }
}
