package io.memberlist.spring.internal.transaction;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.util.ClassUtils;

/**
 * Watches an application's transaction managers for what Spring's synchronizations do not report.
 * Works without spring-tx, Reactor and R2DBC.
 */
public final class TransactionManagers {

  private static final String R2DBC =
      "org.springframework.r2dbc.connection.R2dbcTransactionManager";

  private volatile @Nullable ConfigurableListableBeanFactory beans;
  private volatile boolean reactive;

  /** Watches the managers that exist, and those that are created later. Creates no bean. */
  public void watch(ConfigurableListableBeanFactory beans) {
    if (Transactions.PRESENT) {
      this.beans = beans;
      // A manager need not be a bean, for example if each tenant has its own.
      reactive = ClassUtils.isPresent(R2DBC, beans.getBeanClassLoader());
      Beans.forEach(
          beans,
          bean -> {
            watchIfUnsynchronized(bean);
            if (Beans.isReactive(bean)) {
              reactive = true;
            }
          });
    }
  }

  /** A synchronization holds the events of any other manager, which therefore stays as it is. */
  private static void watchIfUnsynchronized(Object bean) {
    if (bean instanceof AbstractPlatformTransactionManager manager
        && ThreadTransactions.lacksSynchronization(manager)) {
      ThreadTransactions.watch(manager);
    }
  }

  /** Lets {@link HeldEvictions} see all transactions of a blocking manager, and how they nest. */
  public static void watchNesting(Object bean) {
    if (Transactions.PRESENT && bean instanceof AbstractPlatformTransactionManager manager) {
      ThreadTransactions.watch(manager);
    }
  }

  /** Like {@link #watchNesting}, for the managers that no post-processor has seen. */
  public static void watchExistingNesting(ConfigurableListableBeanFactory beans) {
    if (Transactions.PRESENT) {
      Beans.forExisting(beans, TransactionManagers::watchNesting);
    }
  }

  /** Lets a rollback of a nested reactive transaction drop the tasks that it has held back. */
  public void watchSavepoints() {
    var watched = beans;
    if (watched != null && Transactions.isPresent(R2DBC)) {
      Beans.forEach(watched, R2dbcSavepoints::watch);
    }
  }

  /** Throws if the caller may be in a reactive transaction, which a plain call cannot find. */
  public void refuseReactiveCaller() {
    if (reactive && CallStack.isInPipeline(BlockingTransactions.isActive())) {
      throw new IllegalStateException(
          "ClusterEventPublisher cannot tell whether this Reactor pipeline or coroutine is in a"
              + " transaction, so its event could outlive a rollback. Use"
              + " ReactiveClusterEventPublisher, and make its Mono part of the pipeline. In a"
              + " callback outside any transaction, call subscribe() on that Mono");
    }
  }

  /** Passes on the beans that begin transactions. Loaded only if spring-tx is present. */
  private record Beans(Consumer<Object> action) implements BeanPostProcessor {

    static boolean isReactive(Object bean) {
      return bean instanceof ReactiveTransactionManager || bean instanceof TransactionalOperator;
    }

    /** Passes on the existing beans now, a parent context's too, and later ones when they exist. */
    static void forEach(ConfigurableListableBeanFactory beans, Consumer<Object> action) {
      beans.addBeanPostProcessor(new Beans(action));
      forExisting(beans, action);
    }

    static void forExisting(ConfigurableListableBeanFactory beans, Consumer<Object> action) {
      for (Object each = beans;
          each instanceof ConfigurableListableBeanFactory factory;
          each = factory.getParentBeanFactory()) {
        for (var type : new Class<?>[] {TransactionManager.class, TransactionalOperator.class}) {
          for (var name : factory.getBeanNamesForType(type, false, false)) {
            if (factory.containsSingleton(name)) {
              action.accept(factory.getBean(name));
            }
          }
        }
      }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      if (bean instanceof TransactionManager || bean instanceof TransactionalOperator) {
        action.accept(bean);
      }
      return bean;
    }
  }
}
