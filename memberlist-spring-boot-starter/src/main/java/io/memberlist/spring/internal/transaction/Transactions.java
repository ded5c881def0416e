package io.memberlist.spring.internal.transaction;

import io.memberlist.spring.internal.transaction.HeldTasks.Kind;
import io.memberlist.spring.internal.transaction.HeldTasks.Task;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.util.ClassUtils;

/** Holds tasks back until the caller's transaction ends. Works without spring-tx and Reactor. */
public final class Transactions implements AutoCloseable {

  static final boolean PRESENT = isPresent("org.springframework.transaction.TransactionManager");

  /**
   * Whether Reactor hooks were ever installed in this JVM, which implies that Reactor is present.
   */
  private static volatile boolean reactive;

  private final @Nullable Boolean hooks;
  private boolean watching;
  private boolean hooksWanted;
  private @Nullable HookedTransactions hooked;

  /** Creates a tracker that installs Reactor hooks only if they turn out to be needed. */
  public Transactions() {
    this(null);
  }

  /**
   * Creates a tracker that watches no manager yet.
   *
   * @param hooks whether to install Reactor hooks, or null to do so only if needed
   */
  public Transactions(@Nullable Boolean hooks) {
    this.hooks = hooks;
  }

  /**
   * Runs {@code committed} now or, within a transaction, after its commit. If the outcome is
   * unknown, {@code inDoubt} runs instead, and {@code commitFailed} if Spring reports a failed
   * commit as a rollback. After any other rollback, also to a savepoint, none does.
   */
  public static void afterCommit(Runnable committed, Runnable inDoubt, Runnable commitFailed) {
    var earlier = PRESENT ? BlockingTransactions.suspendedCommit() : null;
    Runnable afterEvictions = () -> EvictingCall.runAfterEvictions(committed);
    var inOrder = earlier == null ? afterEvictions : earlier.behind(afterEvictions);
    hold(new Task(inOrder, inDoubt, commitFailed, Kind.ORDINARY));
  }

  /**
   * Runs a task now or, within a transaction, at its end unless it was certainly rolled back. In a
   * blocking transaction, it precedes the tasks of {@link #afterCommit}.
   */
  public static void unlessRolledBack(Runnable task) {
    hold(new Task(task, task, task, Kind.EVICTION));
  }

  /** Like {@link #unlessRolledBack}, but a rollback to a savepoint never drops the task. */
  public static void evictUnlessRolledBack(Runnable task) {
    hold(new Task(task, task, task, Kind.DEFERRED_EVICTION));
  }

  /** Like {@link #unlessRolledBack}, but no rollback drops the task. */
  public static void evictAfterCompletion(Runnable task) {
    hold(new Task(task, task, task, Kind.APPLIED_EVICTION));
  }

  private static void hold(Task task) {
    var tasks = PRESENT ? BlockingTransactions.current() : null;
    if (reactive) {
      tasks = HookedTransactions.innermost(tasks);
    }
    if (tasks == null) {
      task.committed().run();
    } else {
      tasks.add(task);
    }
  }

  /**
   * Starts tracking the transactions that Spring's thread-bound synchronization does not cover.
   *
   * @param needed whether the application publishes through plain method calls, which need Reactor
   *     hooks to find a reactive transaction; evaluated only if it may have such transactions
   */
  public synchronized void watch(ConfigurableListableBeanFactory beans, BooleanSupplier needed) {
    if (!PRESENT) {
      return;
    }
    if (!watching) {
      watching = true;
      Managers.watchBlocking(beans);
    }
    hookReactor(beans, needed);
    if (hooked != null) {
      hooked.watch(beans);
    }
  }

  /**
   * Installs the Reactor hooks if needed, which must happen before pipelines are built. Creates no
   * bean, so it is safe during bean creation.
   */
  public synchronized void hookReactor(
      ConfigurableListableBeanFactory beans, BooleanSupplier needed) {
    if (PRESENT
        && !hooksWanted
        && isPresent("reactor.core.publisher.Mono")
        && (hooks != null ? hooks : Managers.mayBeReactive(beans) && needed.getAsBoolean())) {
      hooksWanted = true;
      installHooks();
    }
  }

  private void installHooks() {
    if (isPresent("io.memberlist.spring.internal.reactor.ReactorHooks")) {
      hooked = new HookedTransactions();
      reactive = true;
    } else {
      LoggerFactory.getLogger("io.memberlist.spring.cluster")
          .warn(
              "memberlist-spring-boot-reactor is not on the class path, so in a reactive"
                  + " transaction ClusterEventPublisher sends an event at once, even if a rollback"
                  + " follows. Add that module, or use ReactiveClusterEventPublisher there and set"
                  + " memberlist.cluster-events.reactor-hooks=false");
    }
  }

  @Override
  public synchronized void close() {
    hooksWanted = false;
    if (hooked != null) {
      hooked.close();
      hooked = null;
    }
  }

  private static boolean isPresent(String type) {
    return ClassUtils.isPresent(type, Transactions.class.getClassLoader());
  }

  /** Loaded only if spring-tx is present. */
  private static final class Managers implements BeanPostProcessor {

    /**
     * Libraries with which an application may create a reactive transaction manager that is not a
     * bean.
     */
    private static final List<String> REACTIVE_LIBRARIES =
        List.of(
            "org.springframework.r2dbc.connection.R2dbcTransactionManager",
            "com.mongodb.reactivestreams.client.MongoClient");

    static boolean mayBeReactive(ConfigurableListableBeanFactory beans) {
      return beans.getBeanNamesForType(ReactiveTransactionManager.class, true, false).length > 0
          || beans.getBeanNamesForType(TransactionalOperator.class, true, false).length > 0
          || REACTIVE_LIBRARIES.stream().anyMatch(Transactions::isPresent);
    }

    /**
     * Passes the blocking transaction managers to {@link BlockingTransactions#watch}: existing ones
     * now, and lazy ones when they are created.
     */
    static void watchBlocking(ConfigurableListableBeanFactory beans) {
      var managers = new Managers();
      for (var name : beans.getBeanNamesForType(PlatformTransactionManager.class, true, false)) {
        if (beans.containsSingleton(name)) {
          managers.postProcessAfterInitialization(beans.getBean(name), name);
        } else {
          beans.addBeanPostProcessor(managers);
        }
      }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (bean instanceof AbstractPlatformTransactionManager manager) {
        BlockingTransactions.watch(manager);
      }
      return bean;
    }
  }
}
