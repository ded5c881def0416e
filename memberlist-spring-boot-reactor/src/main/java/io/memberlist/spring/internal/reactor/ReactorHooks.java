package io.memberlist.spring.internal.reactor;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Lets a plain method call find the enclosing reactive transaction. This is the starter's entry
 * point to the hooks. Needs Reactor and spring-tx.
 *
 * @deprecated The hooks affect every pipeline in the JVM and depend on Reactor's internals, so they
 *     get no further fixes. Use {@code ReactiveClusterEventPublisher}, which needs no hooks.
 */
@Deprecated(since = "1.0")
public final class ReactorHooks {

  private static volatile @Nullable Supplier<TransactionObserver> observers;

  private ReactorHooks() {}

  /**
   * Installs the hooks and logs a notice. They stay until each call is matched by {@link
   * #uninstall}.
   *
   * @param newObserver creates each transaction's observer; the latest supplier serves the whole
   *     JVM
   */
  public static void install(Supplier<TransactionObserver> newObserver) {
    observers = newObserver;
    ReactorScope.install();
    HookNotices.installed();
  }

  /** Undoes one call of {@link #install}. */
  public static void uninstall() {
    ReactorScope.uninstall();
  }

  /**
   * Keeps the beans' suspending {@code @Transactional} functions in their transactions. Call it
   * once per application.
   */
  public static void followCoroutines(ConfigurableListableBeanFactory beans) {
    Coroutines.follow(beans);
  }

  /** Listens to the reactive transaction managers among the existing beans. */
  public static void watchManagers(ConfigurableListableBeanFactory beans) {
    ReactiveTransactions.watch(beans);
  }

  /**
   * Returns the observer of the caller's innermost transaction, or null if there is none or it is
   * not reactive.
   *
   * @param blocking whether the thread also has a blocking transaction
   */
  public static @Nullable TransactionObserver current(boolean blocking) {
    if (blocking && !ScopeFrames.isReactiveWithinBlocking()) {
      return null;
    }
    var followed = ReactiveTransactions.current();
    return followed == null ? null : followed.observer;
  }

  static TransactionObserver newObserver() {
    return Objects.requireNonNull(observers).get();
  }
}
