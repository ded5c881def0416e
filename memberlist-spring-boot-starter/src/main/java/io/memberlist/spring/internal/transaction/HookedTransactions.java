package io.memberlist.spring.internal.transaction;

import io.memberlist.spring.internal.reactor.ReactorHooks;
import io.memberlist.spring.internal.reactor.TransactionObserver;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Tracks reactive transactions. The only class that uses the optional
 * memberlist-spring-boot-reactor.
 */
@SuppressWarnings("deprecation")
final class HookedTransactions implements AutoCloseable {

  private boolean advising;

  HookedTransactions() {
    ReactorHooks.install(() -> new Observer(new HeldTasks()));
  }

  /**
   * Returns the tasks of the caller's reactive transaction if that is innermost, and otherwise
   * {@code blocking}.
   */
  static @Nullable HeldTasks innermost(@Nullable HeldTasks blocking) {
    return ReactorHooks.current(blocking != null) instanceof Observer reactive
        ? reactive.tasks
        : blocking;
  }

  void watch(ConfigurableListableBeanFactory beans) {
    if (!advising) {
      advising = true;
      ReactorHooks.followCoroutines(beans);
    }
    ReactorHooks.watchManagers(beans);
  }

  @Override
  public void close() {
    ReactorHooks.uninstall();
  }

  private record Observer(HeldTasks tasks) implements TransactionObserver {

    @Override
    public void savepoint(Object savepoint) {
      tasks.savepoint(savepoint);
    }

    @Override
    public void rollBackTo(Object savepoint) {
      tasks.rollBackTo(savepoint);
    }

    @Override
    public void beforeCommit() {
      tasks.beforeCommit();
    }

    @Override
    public void complete(int status) {
      tasks.complete(status);
    }
  }
}
