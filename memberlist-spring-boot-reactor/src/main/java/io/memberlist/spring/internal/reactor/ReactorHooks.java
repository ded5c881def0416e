package io.memberlist.spring.internal.reactor;

import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Lets a plain method call find the reactive transaction around it. This is all that the starter
 * knows of the hooks. Needs Reactor and spring-tx.
 *
 * @deprecated The hooks affect every pipeline in the JVM and depend on Reactor's internals, so they
 *     get no further fixes. Use {@code ReactiveClusterEventPublisher}, which needs none.
 */
@Deprecated(since = "1.0")
public final class ReactorHooks {

  private static volatile @Nullable Supplier<TransactionObserver> observers;

  private ReactorHooks() {}

  /**
   * Adds the hooks and announces them in the log. They stay until each call has had its {@link
   * #uninstall}.
   *
   * @param newObserver is asked once for each transaction; the latest serves the whole JVM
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

  /** Advises the suspending transactional functions of beans. Call it once for an application. */
  public static void followCoroutines(ConfigurableListableBeanFactory beans) {
    Coroutines.follow(beans);
  }

  /** Listens to the reactive managers among the beans that exist. */
  public static void watchManagers(ConfigurableListableBeanFactory beans) {
    ReactiveTransactions.watch(beans);
  }

  /**
   * Returns the observer of the caller's innermost transaction, or null if that is not reactive.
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
