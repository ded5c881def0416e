package io.memberlist.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.cluster.ClusterEvent;
import io.memberlist.spring.cluster.ClusterEventPublisher;
import io.memberlist.spring.cluster.ReactiveClusterEventPublisher;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.r2dbc.h2.CloseableConnectionFactory;
import io.r2dbc.h2.H2Connection;
import io.r2dbc.h2.H2ConnectionFactory;
import io.r2dbc.spi.Wrapped;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** With a real reactive driver, an event is sent exactly if its change is stored. */
class R2dbcTransactionsTest {

  private static final String END = "end";

  @ClusterEvent("r2dbc-changed")
  record Changed(String name) {}

  static class Ears {
    final List<String> heard = new CopyOnWriteArrayList<>();

    @EventListener
    void on(Changed event) {
      heard.add(event.name());
    }
  }

  private final CloseableConnectionFactory database =
      H2ConnectionFactory.inMemory(UUID.randomUUID().toString());
  private final Manager manager = new Manager();
  private final DatabaseClient client = DatabaseClient.create(database);
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private ReactiveClusterEventPublisher publisher;
  private ClusterEventPublisher plain;

  @BeforeEach
  void start() {
    TestPropertyValues.of(
            "memberlist.bind-addr=127.0.0.1",
            "memberlist.bind-port=0",
            "memberlist.leave.propagation-delay=0")
        .applyTo(context);
    context.registerBean(Manager.class, () -> manager);
    context.register(
        Ears.class,
        MemberlistAutoConfiguration.class,
        MemberlistClusterEventsAutoConfiguration.class);
    context.refresh();
    publisher = context.getBean(ReactiveClusterEventPublisher.class);
    plain = context.getBean(ClusterEventPublisher.class);
    client.sql("create table changes (name varchar)").then().block();
  }

  @AfterEach
  void close() {
    context.close();
    database.close().block();
  }

  private Mono<Void> change(String name) {
    return client
        .sql("insert into changes values (:name)")
        .bind("name", name)
        .then()
        .then(publisher.publish(new Changed(name)))
        .then();
  }

  private TransactionalOperator operator(int propagation) {
    return TransactionalOperator.create(manager, new DefaultTransactionDefinition(propagation));
  }

  private Mono<Void> transaction(int propagation, boolean commit, Mono<?> body) {
    return operator(propagation)
        .transactional(
            body.then(commit ? Mono.<Void>empty() : Mono.error(new ArithmeticException())))
        .onErrorComplete(ArithmeticException.class);
  }

  /** Returns all that was sent so far. Events keep their order, so a last one marks the end. */
  private List<String> sent() {
    var heard = context.getBean(Ears.class).heard;
    plain.publish(new Changed(END));
    await().pollInterval(Duration.ofMillis(5)).until(() -> heard.remove(END));
    return heard;
  }

  private void assertSentAndStored(String... names) {
    var stored = client.sql("select name from changes").map(row -> row.get(0, String.class)).all();
    assertThat(stored.collectList().block()).containsExactlyInAnyOrder(names);
    assertThat(sent()).containsExactly(names);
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
  void aNestedRollbackUndoesWhatWasNestedInItAndNothingElse() {
    var inner =
        change("undone")
            .then(transaction(PROPAGATION_NESTED, true, change("committed, then undone")))
            .then(transaction(PROPAGATION_REQUIRES_NEW, true, change("own")));
    var middle = change("middle").then(transaction(PROPAGATION_NESTED, false, inner));
    var body =
        change("first").then(transaction(PROPAGATION_NESTED, true, middle)).then(change("last"));

    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertSentAndStored("own", "first", "middle", "last");
  }

  @Test
  void aNestedTransactionThatIsMarkedOrCancelledSendsNothing() {
    var nested = operator(PROPAGATION_NESTED);
    var marked = nested.execute(it -> change("marked").doOnSuccess(done -> it.setRollbackOnly()));
    var endless = change("cancelled").thenReturn(1).concatWith(Mono.never());
    var body = marked.thenMany(nested.transactional(endless).take(1)).then(change("outer"));

    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertSentAndStored("outer");
  }

  @Test
  void theDriversConnectionCanBeUnwrapped() {
    var own =
        client.inConnection(it -> Mono.just(((Wrapped<?>) ((Wrapped<?>) it).unwrap()).unwrap()));

    assertThat(operator(PROPAGATION_REQUIRED).transactional(own).block())
        .isInstanceOf(H2Connection.class);
  }

  private static Mono<Void> afterCommit(Mono<Void> callback) {
    var synchronization =
        new TransactionSynchronization() {
          @Override
          public Mono<Void> afterCommit() {
            return callback;
          }
        };
    return TransactionSynchronizationManager.forCurrentTransaction()
        .doOnNext(current -> current.registerSynchronization(synchronization))
        .then();
  }

  @Test
  void aCallbackThatFailsAfterTheCommitLosesNothing() {
    var body = afterCommit(Mono.error(new IllegalStateException())).then(change("event"));

    assertThatThrownBy(transaction(PROPAGATION_REQUIRED, true, body)::block)
        .isInstanceOf(IllegalStateException.class);

    assertSentAndStored("event");
  }

  @Test
  void whatACallbackPublishesAfterTheCommitKeepsItsOrder() {
    var callback =
        transaction(PROPAGATION_REQUIRES_NEW, true, change("own"))
            .then(transaction(PROPAGATION_REQUIRES_NEW, false, change("undone")))
            .then(transaction(PROPAGATION_NOT_SUPPORTED, true, change("beside")));
    var body = afterCommit(callback).then(change("first"));

    transaction(PROPAGATION_REQUIRED, true, body).then(change("outside")).block();

    assertSentAndStored("first", "own", "beside", "outside");
  }

  @Test
  void noChangeOfThreadLeavesTheTransaction() {
    var body =
        Mono.delay(Duration.ofMillis(1))
            .then(change("delay"))
            .then(Mono.fromFuture(() -> CompletableFuture.supplyAsync(() -> 1)))
            .then(change("future"))
            .then(change("subscribeOn").subscribeOn(Schedulers.boundedElastic()));

    transaction(PROPAGATION_REQUIRED, false, body).block();
    assertSentAndStored();
    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertSentAndStored("delay", "future", "subscribeOn");
  }

  @Test
  void aCancelledTransactionSendsNothing() {
    transaction(PROPAGATION_REQUIRED, true, change("cancelled").then(Mono.never()))
        .subscribe()
        .dispose();

    assertSentAndStored();
  }

  @Test
  void aCommitWithoutAnAnswerSendsNothing() {
    manager.answer = Mono.error(new TimeoutException());

    assertThatThrownBy(transaction(PROPAGATION_REQUIRED, true, change("event"))::block)
        .hasRootCauseInstanceOf(TimeoutException.class);

    assertThat(sent()).isEmpty();
  }

  /** Spring Boot calls this hook for {@code spring.reactor.context-propagation=auto}. */
  @Test
  void automaticContextPropagationChangesNothing() {
    Hooks.enableAutomaticContextPropagation();
    try {
      aNestedRollbackUndoesWhatWasNestedInItAndNothingElse();
    } finally {
      Hooks.disableAutomaticContextPropagation();
    }
  }

  private Mono<String> publishPlainly(String name) {
    return Mono.fromCallable(() -> plain.publish(new Changed(name)));
  }

  private static void assertRefused(Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("ReactiveClusterEventPublisher", "subscribe()");
  }

  @Test
  void thePlainPublisherRefusesAPipelineOnAnyThread() {
    var addressed = Mono.fromRunnable(() -> plain.to("shop").publish(new Changed("addressed")));
    for (var call :
        List.of(
            publishPlainly("at once"),
            publishPlainly("on a worker").subscribeOn(Schedulers.boundedElastic()),
            Mono.delay(Duration.ofMillis(1)).map(tick -> plain.publish(new Changed("later"))),
            addressed)) {
      assertRefused(transaction(PROPAGATION_REQUIRED, true, change("undone").then(call))::block);
    }

    assertSentAndStored();
  }

  private static TransactionTemplate blocking(int propagation) {
    return new TransactionTemplate(
        new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")),
        new DefaultTransactionDefinition(propagation));
  }

  private Mono<Void> inBlockingTransaction(int propagation, String name, boolean commit) {
    return Mono.fromRunnable(() ->
        blocking(propagation)
            .executeWithoutResult(status -> {
              plain.publish(new Changed(name));
              if (!commit) {
                status.setRollbackOnly();
              }
            }));
  }

  @Test
  void thePlainPublisherFollowsABlockingTransactionWithinAPipeline() {
    inBlockingTransaction(PROPAGATION_REQUIRED, "undone", false).then().block();
    inBlockingTransaction(PROPAGATION_REQUIRED, "kept", true).then().block();
    assertRefused(inBlockingTransaction(PROPAGATION_NOT_SUPPORTED, "in none", true).then()::block);

    assertThat(sent()).containsExactly("kept");
  }

  @Test
  void thePlainPublisherRefusesAPipelineWithinABlockingTransaction() {
    var reactive = transaction(PROPAGATION_REQUIRED, false, publishPlainly("undone"));

    blocking(PROPAGATION_REQUIRED).executeWithoutResult(status -> assertRefused(reactive::block));

    assertThat(sent()).isEmpty();
  }

  /** A subclass, as applications write for routing, must keep its class and be watched too. */
  private final class Manager extends R2dbcTransactionManager {
    private static final long serialVersionUID = 1L;

    Mono<Void> answer = Mono.empty();

    Manager() {
      super(database);
    }

    @Override
    protected Mono<Void> doCommit(
        TransactionSynchronizationManager bound, GenericReactiveTransaction status) {
      return super.doCommit(bound, status).then(answer);
    }
  }
}
