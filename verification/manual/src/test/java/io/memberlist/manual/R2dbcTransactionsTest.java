package io.memberlist.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.memberlist.spring.internal.transaction.Transactions;
import io.r2dbc.h2.CloseableConnectionFactory;
import io.r2dbc.h2.H2ConnectionFactory;
import io.r2dbc.spi.R2dbcNonTransientResourceException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The section on transactions, with a real reactive driver. */
class R2dbcTransactionsTest {

  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final CloseableConnectionFactory database =
      H2ConnectionFactory.inMemory(UUID.randomUUID().toString());
  private final Manager manager = new Manager();
  private final Transactions transactions = new Transactions();
  private final DatabaseClient client = DatabaseClient.create(database);

  @BeforeEach
  void watch() {
    var beans = new DefaultListableBeanFactory();
    beans.registerSingleton("manager", manager);
    transactions.watch(beans, () -> true);
    client.sql("create table changes (name varchar)").then().block();
  }

  @AfterEach
  void close() {
    transactions.close();
    database.close().block();
  }

  private void send(String name) {
    Transactions.afterCommit(() -> sent.add(name), () -> sent.add("doubt about " + name));
  }

  private Mono<Void> change(String name) {
    return client
        .sql("insert into changes values (:name)")
        .bind("name", name)
        .then()
        .doOnSuccess(nothing -> send(name));
  }

  private Mono<Void> eviction() {
    return Mono.fromRunnable(() -> Transactions.unlessRolledBack(() -> sent.add("eviction")));
  }

  private Mono<Void> transaction(int propagation, boolean commit, Mono<?> body) {
    return TransactionalOperator.create(manager, new DefaultTransactionDefinition(propagation))
        .transactional(
            body.then(commit ? Mono.<Void>empty() : Mono.error(new ArithmeticException())))
        .onErrorComplete(ArithmeticException.class);
  }

  private void assertSentAndStored(String... names) {
    var stored = client.sql("select name from changes").map(row -> row.get(0, String.class)).all();
    assertThat(stored.collectList().block()).containsExactlyInAnyOrder(names);
    assertThat(sent).containsExactly(names);
  }

  @Test
  void everyPropagationFollowsTheDatabase() {
    var body =
        transaction(PROPAGATION_NESTED, false, change("undone first"))
            .then(change("outer"))
            .then(transaction(PROPAGATION_REQUIRES_NEW, true, change("own")))
            .then(transaction(PROPAGATION_REQUIRES_NEW, false, change("failed")))
            .then(transaction(PROPAGATION_NESTED, false, change("undone")))
            .then(transaction(PROPAGATION_NESTED, true, change("nested")))
            .then(transaction(PROPAGATION_NOT_SUPPORTED, true, change("beside")));

    transaction(PROPAGATION_REQUIRED, false, body).block();
    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertSentAndStored("own", "beside", "own", "beside", "outer", "nested");
  }

  @Test
  void noChangeOfThreadLeavesTheTransaction() {
    var moment = Duration.ofMillis(1);
    var body =
        Mono.delay(moment)
            .doOnNext(tick -> send("delay"))
            .delayElement(moment)
            .map(tick -> tick + 1)
            .doOnNext(tick -> send("delayElement"))
            .then(Mono.fromFuture(() -> CompletableFuture.supplyAsync(() -> 1)))
            .doOnNext(one -> send("future"))
            .publishOn(Schedulers.boundedElastic())
            .doOnNext(one -> send("publishOn"))
            .then(Mono.never().timeout(moment).doOnError(late -> send("timeout")).onErrorComplete())
            .thenMany(
                Flux.merge(Flux.range(0, 2), Flux.range(2, 2))
                    .filter(row -> row == 3)
                    .doOnNext(row -> send("on request"))
                    .subscribeOn(Schedulers.single())
                    .publishOn(Schedulers.parallel(), 1))
            .then();

    transaction(PROPAGATION_REQUIRED, false, body).block();
    assertThat(sent).isEmpty();
    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertThat(sent)
        .containsExactly("delay", "delayElement", "future", "publishOn", "timeout", "on request");
  }

  @Test
  void aCancelledTransactionSendsNothing() {
    var body = change("cancelled").then(eviction()).then(Mono.never());

    transaction(PROPAGATION_REQUIRED, true, body).subscribe().dispose();

    assertSentAndStored();
  }

  @Test
  void aCommitWithoutAnAnswerSendsOnlyEvictions() {
    manager.answerIsLost = true;
    var change = transaction(PROPAGATION_REQUIRED, true, change("event").then(eviction()));

    assertThatThrownBy(change::block).hasStackTraceContaining("connection lost");

    assertThat(sent).containsExactly("eviction");
  }

  private final class Manager extends R2dbcTransactionManager {
    private static final long serialVersionUID = 1L;

    boolean answerIsLost;

    Manager() {
      super(database);
    }

    @Override
    protected Mono<Void> doCommit(
        TransactionSynchronizationManager bound, GenericReactiveTransaction status) {
      var lost = new R2dbcNonTransientResourceException("connection lost");
      return super.doCommit(bound, status)
          .then(answerIsLost ? Mono.error(translateException("commit", lost)) : Mono.empty());
    }
  }
}
