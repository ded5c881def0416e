package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_SUPPORTS;
import static org.springframework.transaction.support.AbstractPlatformTransactionManager.SYNCHRONIZATION_ALWAYS;
import static org.springframework.transaction.support.AbstractPlatformTransactionManager.SYNCHRONIZATION_NEVER;
import static org.springframework.transaction.support.AbstractPlatformTransactionManager.SYNCHRONIZATION_ON_ACTUAL_TRANSACTION;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.spring.internal.transaction.HeldEvictions;
import io.memberlist.spring.internal.transaction.TransactionManagers;
import io.memberlist.spring.internal.transaction.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.h2.jdbc.JdbcConnection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The section on transactions, with a real database: what is sent is what the table holds. */
class JdbcTransactionsTest {

  private final List<String> sent = new ArrayList<>();
  private final DriverManagerDataSource database =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final JdbcTemplate jdbc = new JdbcTemplate(database);
  private final DataSourceTransactionManager manager = new DataSourceTransactionManager(database);

  @BeforeEach
  void createTheTable() {
    jdbc.execute("create table changes (name varchar)");
  }

  @AfterEach
  void dropTheDatabase() {
    jdbc.execute("shutdown");
  }

  private void watch(int synchronization) {
    manager.setTransactionSynchronization(synchronization);
    var beans = new DefaultListableBeanFactory();
    beans.registerSingleton("manager", manager);
    new TransactionManagers().watch(beans);
  }

  private void change(String name) {
    jdbc.update("insert into changes values (?)", name);
    send(name);
  }

  private void send(String name) {
    Transactions.afterCommit(() -> sent.add(name), () -> sent.add("doubt about " + name), () -> {});
  }

  private void transaction(int propagation, boolean commit, Runnable body) {
    new TransactionTemplate(manager, new DefaultTransactionDefinition(propagation))
        .executeWithoutResult(status -> {
          body.run();
          if (!commit) {
            status.setRollbackOnly();
          }
        });
  }

  private void assertSentAndStored(String... names) {
    assertThat(jdbc.queryForList("select name from changes", String.class))
        .containsExactlyInAnyOrder(names);
    assertThat(sent).containsExactly(names);
  }

  private void evict(String cache) {
    new HeldEvictions(eviction -> sent.add(eviction.cache())).send(new Eviction(cache, null), true);
  }

  @ParameterizedTest
  @ValueSource(
      ints = {SYNCHRONIZATION_ALWAYS, SYNCHRONIZATION_ON_ACTUAL_TRANSACTION, SYNCHRONIZATION_NEVER})
  void everyPropagationFollowsTheDatabase(int synchronization) {
    watch(synchronization);
    for (boolean commit : List.of(false, true)) {
      transaction(
          PROPAGATION_REQUIRED,
          commit,
          () -> {
            transaction(PROPAGATION_NESTED, false, () -> change("undone first"));
            change("outer");
            transaction(PROPAGATION_REQUIRES_NEW, true, () -> change("own"));
            transaction(PROPAGATION_REQUIRES_NEW, false, () -> change("failed"));
            transaction(
                PROPAGATION_NESTED,
                false,
                () -> transaction(PROPAGATION_NESTED, true, () -> change("undone with parent")));
            transaction(PROPAGATION_NESTED, true, () -> change("nested"));
            transaction(PROPAGATION_SUPPORTS, true, () -> change("joined"));
            transaction(PROPAGATION_NOT_SUPPORTED, true, () -> change("beside"));
          });
    }
    transaction(PROPAGATION_SUPPORTS, false, () -> change("alone"));

    assertSentAndStored("own", "beside", "own", "beside", "outer", "nested", "joined", "alone");
  }

  @ParameterizedTest
  @ValueSource(ints = {SYNCHRONIZATION_ALWAYS, SYNCHRONIZATION_NEVER})
  void aConnectionThatIsLostBeforeTheCommitSendsOnlyEvictions(int synchronization) {
    watch(synchronization);
    ConnectionCallback<Object> cut =
        connection -> {
          connection.unwrap(JdbcConnection.class).close();
          return null;
        };
    Runnable body =
        () -> {
          change("event");
          evict("eviction");
          jdbc.execute(cut);
        };

    assertThatThrownBy(() -> transaction(PROPAGATION_REQUIRED, true, body))
        .isInstanceOf(TransactionException.class);

    assertThat(sent).containsExactly("doubt about event", "eviction");
  }

  @Test
  void whatCallbacksPublishFollowsWhatTheTransactionDid() {
    var callbacks =
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            send("before commit");
          }

          @Override
          public void afterCommit() {
            send("after commit");
          }

          @Override
          public void afterCompletion(int status) {
            transaction(PROPAGATION_REQUIRES_NEW, false, () -> send("failed"));
            send(status == STATUS_COMMITTED ? "committed" : "rolled back");
          }
        };

    for (boolean commit : List.of(false, true)) {
      transaction(
          PROPAGATION_REQUIRED,
          commit,
          () -> {
            TransactionSynchronizationManager.registerSynchronization(callbacks);
            change("body");
          });
    }

    assertThat(sent)
        .containsExactly("rolled back", "body", "before commit", "after commit", "committed");
  }

  /** JPA's entity listeners evict during the flush, which is part of the commit. */
  @Test
  void anEvictionThatIsFirstMadeDuringTheCommitIsSentIfThatFails() {
    var failing =
        new DataSourceTransactionManager(database) {
          private static final long serialVersionUID = 1L;

          @Override
          protected void doCommit(DefaultTransactionStatus status) {
            send("event");
            evict("eviction");
            super.doCommit(status);
            throw new DataAccessResourceFailureException("no answer");
          }
        };

    assertThatThrownBy(() -> new TransactionTemplate(failing).executeWithoutResult(status -> {}))
        .hasMessage("no answer");

    assertThat(sent).containsExactly("eviction");
  }

  /** Runs a callback after a commit, where the frames of that commit are still on the stack. */
  private void afterACommit(Runnable callback) {
    var synchronization =
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            callback.run();
          }
        };
    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> TransactionSynchronizationManager.registerSynchronization(synchronization));
  }

  @Test
  @Tag("boot")
  void aRollbackInACallbackOfACommitIsNotTakenForAFailedCommit() {
    Runnable undone =
        () -> {
          change("undone");
          evict("eviction");
        };

    afterACommit(() -> transaction(PROPAGATION_REQUIRES_NEW, false, undone));

    assertSentAndStored();
  }

  static class Service {
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void inOwnTransaction(Runnable body) {
      body.run();
    }
  }

  @Test
  @Tag("boot")
  void transactionalMethodsInACallbackSendInTheOrderOfTheirCommits() {
    var proxies = new ProxyFactory(new Service());
    proxies.addAdvice(
        new TransactionInterceptor(
            (TransactionManager) manager, new AnnotationTransactionAttributeSource()));
    var service = (Service) proxies.getProxy();
    Runnable outer =
        () -> {
          change("outer");
          service.inOwnTransaction(() -> change("inner"));
        };

    afterACommit(() -> service.inOwnTransaction(outer));

    assertSentAndStored("inner", "outer");
  }
}
