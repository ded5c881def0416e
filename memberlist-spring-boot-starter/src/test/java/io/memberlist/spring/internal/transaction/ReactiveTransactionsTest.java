package io.memberlist.spring.internal.transaction;

import static io.memberlist.spring.test.ReactiveDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.memberlist.spring.test.ReactiveDatabase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

class ReactiveTransactionsTest {

  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final ReactiveDatabase database = new ReactiveDatabase();
  private final Transactions transactions = new Transactions();

  @BeforeEach
  void watch() {
    var beans = new DefaultListableBeanFactory();
    beans.registerSingleton("database", database);
    transactions.watch(beans, () -> true);
  }

  @AfterEach
  void close() {
    transactions.close();
  }

  private void send(String name) {
    Transactions.afterCommit(() -> sent.add(name), () -> {});
  }

  private Mono<Void> sending(String name) {
    return Mono.fromRunnable(() -> send(name));
  }

  private Mono<Void> transaction(int propagation, boolean commit, Mono<?> body) {
    return TransactionalOperator.create(database, new DefaultTransactionDefinition(propagation))
        .transactional(body.then(commit ? query() : Mono.error(new ArithmeticException())))
        .onErrorComplete(ArithmeticException.class);
  }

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
  void aStrangerThatIsResumedByATransactionIsNoPartOfIt() {
    var connection = Sinks.<String>one();
    connection.asMono().hide().subscribe(this::send);

    transaction(
            PROPAGATION_REQUIRED, false, Mono.fromRunnable(() -> connection.tryEmitValue("other")))
        .block();

    assertThat(sent).containsExactly("other");
  }

  @Test
  void aStrangerIsRecognisedAfterTheFirstOperatorOfASink() {
    var connection = Sinks.<String>one();
    connection.asMono().map(String::strip).subscribe(this::send);

    transaction(
            PROPAGATION_REQUIRED, false, Mono.fromRunnable(() -> connection.tryEmitValue("other")))
        .block();

    assertThat(sent).containsExactly("other");
  }

  @Test
  void chainsThatReactorFlattensMayHaveAnyLength() {
    int rows = 3000;
    var save = sending("row").subscribeOn(Schedulers.single());
    var saves = Mono.<Void>empty();
    var both = Mono.<Void>empty();
    var concatenated = Flux.<Void>empty();
    var merged = Flux.<Void>empty();
    for (int row = 0; row < rows; row++) {
      saves = saves.then(save);
      both = both.and(sending("row"));
      concatenated = concatenated.concatWith(sending("row"));
      merged = merged.mergeWith(sending("row"));
    }

    transaction(PROPAGATION_REQUIRED, true, Mono.when(saves, both, concatenated, merged))
        .block(Duration.ofMinutes(1));

    assertThat(sent).hasSize(4 * rows);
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
