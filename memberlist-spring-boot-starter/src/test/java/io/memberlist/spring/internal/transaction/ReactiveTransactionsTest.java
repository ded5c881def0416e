package io.memberlist.spring.internal.transaction;

import static io.memberlist.spring.test.ReactiveDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.memberlist.spring.test.ReactiveDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Hooks;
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
  void aManagerThatIsNoBeanIsFoundInReactorsDebugMode() {
    Hooks.onOperatorDebug();
    try {
      neitherAManagerNorItsOperatorNeedBeABean();
    } finally {
      Hooks.resetOnOperatorDebug();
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

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aChainOfCallablesMayHaveAnyLength(boolean transactional) {
    int rows = 3000;
    var chain = Mono.empty();
    for (int row = 0; row < rows; row++) {
      chain = chain.then(sending("row")).then(Mono.just(1)).then(Mono.fromCallable(() -> 1));
    }

    (transactional ? transaction(PROPAGATION_REQUIRED, true, chain) : chain)
        .block(Duration.ofMinutes(1));

    assertThat(sent).hasSize(rows);
  }

  @Test
  void theStepsOfAChainRunInReactorsOwnOrder() {
    Supplier<List<String>> order =
        () -> {
          var steps = new ArrayList<String>();
          Mono.fromRunnable(() -> steps.add("first"))
              .then(Mono.just(1).doFinally(signal -> steps.add("finally")))
              .then(Mono.fromRunnable(() -> steps.add("second")))
              .then(Mono.fromRunnable(() -> steps.add("third")))
              .block();
          return steps;
        };
    var hooked = order.get();
    transactions.close();

    assertThat(hooked).isEqualTo(order.get());
  }

  @Test
  void chainsThatReactorFlattensMayHaveAnyLength() {
    int rows = 3000;
    var save = sending("row").subscribeOn(Schedulers.single());
    var saves = Mono.<Void>empty();
    var both = Mono.<Void>empty();
    var delayed = Mono.just(1);
    var concatenated = Flux.<Void>empty();
    var merged = Flux.<Void>empty();
    for (int row = 0; row < rows; row++) {
      saves = saves.then(save);
      both = both.and(sending("row"));
      delayed = delayed.delayUntil(one -> save);
      concatenated = concatenated.concatWith(sending("row"));
      merged = merged.mergeWith(sending("row"));
    }

    transaction(PROPAGATION_REQUIRED, true, Mono.when(saves, both, delayed, concatenated, merged))
        .block(Duration.ofMinutes(1));

    assertThat(sent).hasSize(5 * rows);
  }

  @Test
  void theUsualOperatorsHaveTheirOwnStackAndFusionOutsideATransaction() {
    long hooked = stackDepthOfAPipeline();
    transactions.close();

    assertThat(hooked).isEqualTo(stackDepthOfAPipeline());
  }

  private static long stackDepthOfAPipeline() {
    var pipeline = Flux.range(0, 2);
    for (int i = 0; i < 10; i++) {
      pipeline = pipeline.map(n -> n + 1).filter(n -> n > 0).concatMap(Mono::just);
    }
    return pipeline
        .map(
            n ->
                StackWalker.getInstance()
                    .walk(all -> all.filter(f -> !f.getMethodName().equals("subscribe")).count()))
        .blockLast();
  }

  @Test
  void otherPipelinesWorkAsBefore() {
    var shared = Flux.range(1, 6).map(i -> i * 2).publish().autoConnect(2);

    var sums =
        Flux.merge(shared, shared.filter(i -> i > 6))
            .groupBy(i -> i % 4)
            .flatMap(group -> group.publishOn(Schedulers.single()).reduce(0, Integer::sum))
            .window(1)
            .concatMap(window -> window.map(i -> i).replay().refCount());

    assertThat(sums.collectSortedList().block()).containsExactly(28, 44);
    assertThat(query().then(Mono.fromCallable(() -> Mono.fromCallable(() -> 1).block())).block())
        .isOne();
  }
}
