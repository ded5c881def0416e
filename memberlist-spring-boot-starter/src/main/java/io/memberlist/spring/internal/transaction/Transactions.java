package io.memberlist.spring.internal.transaction;

import io.memberlist.spring.internal.transaction.HeldTasks.Task;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.util.ClassUtils;

/** Holds tasks back until the caller's transaction ends. Works without spring-tx and Reactor. */
public final class Transactions implements AutoCloseable {

  private static final boolean PRESENT =
      ClassUtils.isPresent(
          "org.springframework.transaction.TransactionManager",
          Transactions.class.getClassLoader());

  /** Whether Reactor has been hooked in this JVM, and so is on the class path. */
  private static volatile boolean reactive;

  private boolean hooked;

  /**
   * Runs {@code committed} now or, within a transaction, after its commit. If the outcome is
   * unknown, {@code inDoubt} runs instead. After a rollback, also to a savepoint, neither does.
   */
  public static void afterCommit(Runnable committed, Runnable inDoubt) {
    hold(new Task(committed, inDoubt, () -> {}));
  }

  /** Runs a task now or, within a transaction, at its end if it may have committed. */
  public static void unlessRolledBack(Runnable task) {
    hold(new Task(task, task, task));
  }

  private static void hold(Task task) {
    var tasks = PRESENT ? BlockingTransactions.current() : null;
    if (tasks == null && reactive) {
      tasks = ReactiveTransactions.current();
    }
    if (tasks == null) {
      task.committed().run();
    } else {
      tasks.add(task);
    }
  }

  /**
   * Follows the transactions of those managers that bind nothing to the thread.
   *
   * @param needed whether the application sends anything; asked only if it has a reactive manager,
   *     because following one needs a hook in Reactor
   */
  public synchronized void watch(ConfigurableListableBeanFactory beans, BooleanSupplier needed) {
    if (PRESENT) {
      hooked = Managers.watch(beans, needed, hooked);
    }
  }

  @Override
  public synchronized void close() {
    if (hooked) {
      hooked = false;
      ReactorScope.uninstall();
    }
  }

  /** Loaded only if spring-tx is present. */
  private static final class Managers {

    static boolean watch(
        ConfigurableListableBeanFactory beans, BooleanSupplier needed, boolean hookedBefore) {
      boolean hooked = hookedBefore;
      for (var name : beans.getBeanNamesForType(TransactionManager.class, false, false)) {
        if (beans.isTypeMatch(name, ReactiveTransactionManager.class)) {
          hooked = hooked || hookIf(needed, beans);
          if (hooked && beans.getBean(name) instanceof ConfigurableTransactionManager manager) {
            ReactiveTransactions.watch(manager);
          }
        } else if (beans.containsSingleton(name)
            && beans.getBean(name) instanceof AbstractPlatformTransactionManager manager) {
          BlockingTransactions.watch(manager);
        }
      }
      return hooked;
    }

    private static boolean hookIf(BooleanSupplier needed, ConfigurableListableBeanFactory beans) {
      if (!needed.getAsBoolean()) {
        return false;
      }
      ReactorScope.install();
      reactive = true;
      Coroutines.follow(beans);
      return true;
    }
  }
}
