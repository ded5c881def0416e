package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.internal.arjuna.objectstore.VolatileStore;
import io.memberlist.spring.internal.transaction.Transactions;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.jta.JtaTransactionManager;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The section on transactions, with a real JTA coordinator. */
class JtaTransactionsTest {

  private final List<String> sent = new ArrayList<>();
  private final TransactionManager coordinator =
      com.arjuna.ats.jta.TransactionManager.transactionManager();
  private final JtaTransactionManager manager = new JtaTransactionManager(coordinator);

  @BeforeAll
  static void keepTheCoordinatorOffDiskAndNetwork() {
    arjPropertyManager
        .getObjectStoreEnvironmentBean()
        .setObjectStoreType(VolatileStore.class.getName());
    arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
    arjPropertyManager.getCoreEnvironmentBean().setProcessImplementation(() -> 1);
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

  @Test
  void everyPropagationFollowsItsTransaction() {
    for (boolean commit : List.of(false, true)) {
      transaction(
          PROPAGATION_REQUIRED,
          commit,
          () -> {
            send("outer");
            transaction(PROPAGATION_REQUIRES_NEW, true, () -> send("own"));
            transaction(PROPAGATION_REQUIRES_NEW, false, () -> send("failed"));
            transaction(PROPAGATION_REQUIRED, true, () -> send("joined"));
            transaction(PROPAGATION_NOT_SUPPORTED, true, () -> send("beside"));
          });
    }

    assertThat(sent).containsExactly("own", "beside", "own", "beside", "outer", "joined");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTransactionThatSpringOnlyJoinsDecidesWhenItEnds(boolean commit) throws Exception {
    coordinator.begin();
    transaction(PROPAGATION_REQUIRED, true, () -> send("joined"));
    assertThat(sent).isEmpty();

    if (commit) {
      coordinator.commit();
    } else {
      coordinator.rollback();
    }

    assertThat(sent).isEqualTo(commit ? List.of("joined") : List.of());
  }

  /** Spring calls {@code afterCommit} when it leaves a transaction that it has only joined. */
  @Test
  void aTransactionOfItsOwnInACallbackSurvivesTheRollbackOfAJoinedOne() throws Exception {
    var callback =
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            transaction(PROPAGATION_REQUIRES_NEW, true, () -> send("own"));
          }
        };

    coordinator.begin();
    transaction(
        PROPAGATION_REQUIRED,
        true,
        () -> {
          send("joined");
          TransactionSynchronizationManager.registerSynchronization(callback);
        });
    coordinator.rollback();

    assertThat(sent).containsExactly("own");
  }

  @Test
  void aResourceThatRefusesToPrepareStopsTheEvent() throws Exception {
    var refusing = mock(XAResource.class);
    when(refusing.prepare(any())).thenThrow(new XAException(XAException.XA_RBROLLBACK));
    Runnable body =
        () -> {
          enlist(mock(XAResource.class));
          enlist(refusing);
          send("event");
        };

    assertThatThrownBy(() -> transaction(PROPAGATION_REQUIRED, true, body))
        .isInstanceOf(UnexpectedRollbackException.class);

    assertThat(sent).isEmpty();
  }

  private void enlist(XAResource resource) {
    try {
      coordinator.getTransaction().enlistResource(resource);
    } catch (RollbackException | SystemException e) {
      throw new AssertionError(e);
    }
  }
}
