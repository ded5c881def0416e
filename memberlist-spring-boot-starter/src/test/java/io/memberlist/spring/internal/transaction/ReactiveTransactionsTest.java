package io.memberlist.spring.internal.transaction;

import static io.memberlist.spring.test.ReactiveDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.memberlist.spring.test.ReactiveDatabase;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionContextManager;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

class ReactiveTransactionsTest extends HookedReactor {

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void everyOperatorOnEveryThreadWaitsForTheCommit(boolean commit) {
    var body =
        sending("at once")
            .then(query().doOnSuccess(nothing -> send("after a query")))
            .then(sending("on a worker").subscribeOn(Schedulers.boundedElastic()))
            .thenMany(Flux.range(0, 1).publishOn(Schedulers.single()).doOnNext(i -> send("row")))
            .thenMany(
                Flux.range(0, 1).parallel(2).runOn(Schedulers.single()).doOnNext(i -> send("rail")))
            .then(Mono.fromRunnable(() -> assertThat(sent).isEmpty()));

    transaction(PROPAGATION_REQUIRED, commit, body).then(sending("outside")).block();

    assertThat(sent)
        .isEqualTo(
            commit
                ? List.of("at once", "after a query", "on a worker", "row", "rail", "outside")
                : List.of("outside"));
  }

  @Test
  void innerTransactionsHaveTheirOwnOutcome() {
    var body =
        sending("before")
            .then(transaction(PROPAGATION_NESTED, false, sending("undone")))
            .then(transaction(PROPAGATION_NESTED, true, sending("kept")))
            .then(transaction(PROPAGATION_REQUIRES_NEW, false, sending("failed")))
            .then(transaction(PROPAGATION_REQUIRES_NEW, true, sending("own")));

    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertThat(sent).containsExactly("own", "before", "kept");
  }

  @Test
  void aConstantThatIsSubscribedOnAWorkerStaysInTheTransaction() {
    var body =
        Flux.just(
                Mono.just(1).flatMap(n -> Mono.just(seen(n))),
                Mono.empty().doOnSuccess(this::seen),
                Mono.error(new IllegalStateException()).onErrorResume(e -> Mono.just(seen(e))))
            .concatMap(each -> each.subscribeOn(Schedulers.single()))
            .then();

    transaction(PROPAGATION_REQUIRED, false, body).block();
    assertThat(sent).isEmpty();
    transaction(PROPAGATION_REQUIRED, true, body).block();

    assertThat(sent).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void codeThatOutlivesATimeOutSharesTheOutcome(boolean commit) {
    var timeOut = Sinks.empty();
    var slow =
        Mono.fromRunnable(
            () -> {
              timeOut.tryEmitEmpty();
              send("late");
            });
    var query = Sinks.empty();
    var body = query.asMono().then(slow).timeout(timeOut.asMono(), Mono.empty());

    var done = start(commit, body);
    query.tryEmitEmpty();

    assertThat(done).isCompleted();
    assertThat(sent).hasSize(commit ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ofABlockingAndAReactiveTransactionTheInnerDecides(boolean inner) {
    var blocking = new TransactionTemplate(new BlockingTransactionsTest.Manager());
    BiConsumer<Boolean, Runnable> inBlocking =
        (commit, body) ->
            blocking.executeWithoutResult(
                status -> {
                  body.run();
                  if (!commit) {
                    status.setRollbackOnly();
                  }
                });

    inBlocking.accept(!inner, () -> start(inner, sending("reactive")));
    start(!inner, Mono.fromRunnable(() -> inBlocking.accept(inner, () -> send("blocking"))));

    assertThat(sent).isEqualTo(inner ? List.of("reactive", "blocking") : List.of());
  }

  @Test
  void aHandledErrorDoesNotPutTheCommitInDoubt() {
    // Spring drops the synchronizations before it calls their afterCommit. A driver's thread may be
    // between the two steps when the error's thread returns, and the first callback holds it there.
    var proceed = Sinks.<Void>empty();
    var body =
        TransactionContextManager.currentContext()
            .doOnNext(new First(proceed.asMono())::registerIn)
            .then(Mono.error(new IOException()))
            .onErrorResume(failure -> sending("kept"));

    var done = start(true, body);
    assertThat(sent).isEmpty();
    proceed.tryEmitEmpty();

    assertThat(done).isCompleted();
    assertThat(sent).containsExactly("kept");
  }

  private record First(Mono<Void> afterCommit)
      implements TransactionSynchronization, PriorityOrdered {

    void registerIn(TransactionContext context) {
      var all = new LinkedHashSet<TransactionSynchronization>(List.of(this));
      all.addAll(context.getSynchronizations());
      context.setSynchronizations(all);
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }

  @Test
  void neitherAManagerNorItsOperatorNeedBeABean() {
    var nested =
        TransactionalOperator.create(
            new ReactiveDatabase(), new DefaultTransactionDefinition(PROPAGATION_NESTED));

    var failed = nested.transactional(sending("undone").then(Mono.error(new IOException())));
    nested.transactional(failed.onErrorComplete().then(sending("kept"))).block();

    assertThat(sent).containsExactly("kept");
  }
}
