package io.memberlist.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;
import static org.springframework.transaction.support.AbstractPlatformTransactionManager.SYNCHRONIZATION_ALWAYS;
import static org.springframework.transaction.support.AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER;

import io.memberlist.cluster.internal.eviction.Eviction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.transaction.SavepointManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Runs with a manager like JDBC's, and with one that has no synchronization, like Kafka's. */
class BlockingTransactionsTest {

  private final List<String> sent = new ArrayList<>();
  private final Manager manager = new Manager();

  private void watch(int synchronization) {
    manager.setTransactionSynchronization(synchronization);
    manager.setNestedTransactionAllowed(true);
    var beans = new DefaultListableBeanFactory();
    beans.registerSingleton("manager", manager);
    new TransactionManagers().watch(beans);
  }

  private void send(String name) {
    Transactions.afterCommit(() -> sent.add(name), () -> sent.add("doubt about " + name), () -> {});
  }

  private void transaction(int propagation, boolean commit, Runnable body) {
    var template = new TransactionTemplate(manager);
    template.setPropagationBehavior(propagation);
    template.executeWithoutResult(status -> {
      body.run();
      if (!commit) {
        status.setRollbackOnly();
      }
    });
  }

  private void evict(String cache) {
    new HeldEvictions(eviction -> sent.add(eviction.cache())).send(new Eviction(cache, null), true);
  }

  @ParameterizedTest
  @ValueSource(ints = {SYNCHRONIZATION_ALWAYS, SYNCHRONIZATION_NEVER})
  void onlyWhatANestedTransactionDidIsUndoneWithIt(int synchronization) {
    watch(synchronization);
    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> {
          transaction(PROPAGATION_NESTED, false, () -> send("undone first"));
          send("before");
          transaction(PROPAGATION_NESTED, false, () -> send("undone"));
          transaction(PROPAGATION_NESTED, true, () -> send("kept"));
          transaction(PROPAGATION_REQUIRED, true, () -> send("joined"));
          assertThat(sent).isEmpty();
        });
    send("outside");

    assertThat(sent).containsExactly("before", "kept", "joined", "outside");
  }

  @ParameterizedTest
  @ValueSource(ints = {SYNCHRONIZATION_ALWAYS, SYNCHRONIZATION_NEVER})
  void evictionsPrecedeTheEventsOfTheirTransaction(int synchronization) {
    watch(synchronization);
    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> {
          for (int i = 1; i <= 2; i++) {
            var eviction = "eviction " + i;
            send("event " + i);
            evict(eviction);
          }
        });

    assertThat(sent).containsExactly("eviction 1", "eviction 2", "event 1", "event 2");
  }

  @ParameterizedTest
  @ValueSource(ints = {SYNCHRONIZATION_ALWAYS, SYNCHRONIZATION_NEVER})
  void onlyATransactionOfItsOwnSurvivesTheOuterRollback(int synchronization) {
    watch(synchronization);
    transaction(
        PROPAGATION_REQUIRED,
        false,
        () -> {
          send("outer");
          transaction(PROPAGATION_NESTED, true, () -> send("nested"));
          transaction(PROPAGATION_REQUIRES_NEW, true, () -> send("own"));
        });

    assertThat(sent).containsExactly("own");
  }

  @ParameterizedTest
  @ValueSource(ints = {SYNCHRONIZATION_ALWAYS, SYNCHRONIZATION_NEVER})
  void aConnectionThatIsLostDuringTheCommitLeavesDoubt(int synchronization) {
    watch(synchronization);
    manager.failure = new TransactionSystemException("connection lost");

    assertThatThrownBy(() -> transaction(PROPAGATION_REQUIRED, true, () -> send("it")))
        .isInstanceOf(TransactionSystemException.class);

    assertThat(sent).containsExactly("doubt about it");
  }

  /** JPA's manager throws such an exception, and then finds nothing left to roll back. */
  @ParameterizedTest
  @ValueSource(ints = {SYNCHRONIZATION_ALWAYS, SYNCHRONIZATION_NEVER})
  void aFailedCommitThatIsReportedAsARollbackSendsOnlyEvictions(int synchronization) {
    watch(synchronization);
    manager.failure = new DataAccessResourceFailureException("connection lost");
    Runnable change =
        () -> {
          send("event");
          evict("eviction");
        };

    transaction(PROPAGATION_REQUIRED, false, change);
    assertThat(sent).isEmpty();
    assertThatThrownBy(() -> transaction(PROPAGATION_REQUIRED, true, change))
        .isSameAs(manager.failure);

    assertThat(sent).containsExactly("eviction");
  }

  private static void afterCommit(Runnable callback) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            callback.run();
          }
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void whatACallbackPublishesAfterTheCommitKeepsItsOrder(boolean firstInCallback) {
    Runnable own =
        () -> {
          send("own");
          afterCommit(() -> transaction(PROPAGATION_REQUIRES_NEW, true, () -> send("its own")));
        };
    Runnable callback =
        () -> {
          if (firstInCallback) {
            send("first");
          }
          transaction(PROPAGATION_REQUIRES_NEW, true, own);
          transaction(PROPAGATION_REQUIRES_NEW, false, () -> send("undone"));
          transaction(PROPAGATION_NOT_SUPPORTED, true, () -> send("beside"));
          send("last");
        };

    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> {
          afterCommit(callback);
          if (!firstInCallback) {
            send("first");
          }
        });
    send("outside");

    assertThat(sent).containsExactly("first", "own", "its own", "beside", "last", "outside");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCallbackKeepsItsOrderThroughAMethodThatJoins(boolean joinsFirst) {
    Runnable first = () -> send("first");
    Runnable second = () -> transaction(PROPAGATION_REQUIRES_NEW, true, () -> send("second"));
    Runnable callback =
        () -> {
          if (joinsFirst) {
            transaction(PROPAGATION_REQUIRED, true, first);
            second.run();
          } else {
            first.run();
            transaction(PROPAGATION_REQUIRED, true, second);
          }
        };

    transaction(PROPAGATION_REQUIRED, true, () -> afterCommit(callback));

    assertThat(sent).containsExactly("first", "second");
  }

  private void commitFirstAndThen(Runnable callback) {
    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> {
          send("first");
          afterCommit(callback);
        });
  }

  @Test
  void aSavepointInACallbackDoesNotUndoATransactionOfItsOwn() {
    Runnable own = () -> transaction(PROPAGATION_REQUIRES_NEW, true, () -> send("own"));

    commitFirstAndThen(() -> transaction(PROPAGATION_NESTED, false, own));

    assertThat(sent).containsExactly("first", "own");
  }

  @Test
  void aTransactionThatIsNeverResumedDoesNotSilenceItsThread() {
    Runnable own =
        () -> {
          send("own");
          manager.cleanUpFails = true;
        };

    assertThatThrownBy(
            () -> commitFirstAndThen(() -> transaction(PROPAGATION_REQUIRES_NEW, true, own)))
        .isInstanceOf(IllegalStateException.class);
    send("next");

    assertThat(sent).containsExactly("doubt about first", "own", "next");
  }

  @Test
  void notEvenTheFirstListenerOvertakesItsTransaction() {
    var listener =
        new TransactionSynchronization() {
          @Override
          public int getOrder() {
            return HIGHEST_PRECEDENCE;
          }

          @Override
          public void afterCompletion(int status) {
            send("listener");
          }
        };

    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> {
          TransactionSynchronizationManager.registerSynchronization(listener);
          send("first");
        });

    assertThat(sent).containsExactly("first", "listener");
  }

  @Test
  void transactionsWithinACallbackSendInTheOrderOfTheirCommits() {
    Runnable outer =
        () -> {
          send("outer");
          transaction(PROPAGATION_REQUIRES_NEW, true, () -> send("inner"));
        };

    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> afterCommit(() -> transaction(PROPAGATION_REQUIRES_NEW, true, outer)));

    assertThat(sent).containsExactly("inner", "outer");
  }

  /** A callback may still have to evict from a store that the receivers share. */
  @Test
  void theEvictionsOfATransactionWaitForItsOwnCallbacksOnly() {
    Runnable callback =
        () -> {
          transaction(PROPAGATION_REQUIRES_NEW, true, () -> evict("inner"));
          sent.add("callback");
        };

    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> {
          evict("outer");
          afterCommit(callback);
        });

    assertThat(sent).containsExactly("inner", "callback", "outer");
  }

  @Test
  void aLazyManagerIsWatchedWhenItIsCreated() {
    manager.setTransactionSynchronization(SYNCHRONIZATION_NEVER);
    var beans = new DefaultListableBeanFactory();
    beans.registerBeanDefinition("manager", new RootBeanDefinition(Manager.class, () -> manager));
    new TransactionManagers().watch(beans);
    assertThat(beans.containsSingleton("manager")).isFalse();
    beans.getBean("manager");

    transaction(PROPAGATION_REQUIRED, false, () -> send("undone"));

    assertThat(sent).isEmpty();
  }

  /** A transaction-aware cache and a transactional listener register one for each row. */
  @Test
  void anImportDoesNotSortAllSynchronizationsForEachRow() {
    int rows = 1000;
    var comparisons = new AtomicInteger();
    Runnable row =
        () -> {
          TransactionSynchronizationManager.registerSynchronization(
              new TransactionSynchronization() {
                @Override
                public int getOrder() {
                  comparisons.incrementAndGet();
                  return 0;
                }
              });
          send("row");
        };

    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> {
          Collections.nCopies(rows, row).forEach(Runnable::run);
          transaction(PROPAGATION_REQUIRES_NEW, true, () -> send("own"));
          assertThat(sent).containsExactly("own");
          send("last");
        });
    transaction(PROPAGATION_REQUIRED, true, () -> send("next"));

    assertThat(sent).hasSize(rows + 3).endsWith("row", "last", "next");
    assertThat(comparisons).hasValueLessThan(50 * rows);
  }

  static final class Manager extends AbstractPlatformTransactionManager
      implements SavepointManager {
    private static final long serialVersionUID = 1L;

    RuntimeException failure;
    boolean cleanUpFails;
    private boolean open;

    @Override
    protected Object doGetTransaction() {
      return this;
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
      return open;
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
      open = true;
    }

    @Override
    protected Object doSuspend(Object transaction) {
      return this;
    }

    @Override
    protected void doResume(Object transaction, Object suspended) {
      open = true;
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
      open = false;
      if (failure != null) {
        throw failure;
      }
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {
      open = false;
    }

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
      if (cleanUpFails) {
        throw new IllegalStateException("the pool is closed");
      }
    }

    @Override
    public Object createSavepoint() {
      return new Object();
    }

    @Override
    public void rollbackToSavepoint(Object savepoint) {}

    @Override
    public void releaseSavepoint(Object savepoint) {}
  }
}
