package io.memberlist.spring.internal.transaction;

import static io.memberlist.spring.test.ReactiveDatabase.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Subscription;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.Fuseable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/** The hooks in Reactor leave pipelines as they were. */
class ReactorScopeTest extends HookedReactor {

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
  void theUsualOperatorsNeedNoMoreStackOutsideATransaction() {
    long hooked = stackDepthOfAPipeline();
    transactions.close();

    assertThat(hooked).isEqualTo(stackDepthOfAPipeline());
  }

  @Test
  void theUsualOperatorsKeepTheirFusionOnlyOutsideATransaction() {
    var pipeline = Flux.range(0, 2).map(n -> n + 1).filter(n -> n > 0);
    var inTransaction =
        Mono.deferContextual(context -> Mono.just(fusionOf(pipeline, Context.of(context))));

    assertThat(fusionOf(pipeline, Context.empty())).isEqualTo(Fuseable.SYNC);
    assertThat(TransactionalOperator.create(database).transactional(inTransaction).block())
        .isEqualTo(Fuseable.NONE);
  }

  /** Returns the mode of fusion that a pipeline grants a subscriber with the given context. */
  private static int fusionOf(Flux<Integer> pipeline, Context context) {
    var mode = new AtomicInteger(Fuseable.NONE);
    pipeline.subscribe(
        new BaseSubscriber<Integer>() {
          @Override
          public Context currentContext() {
            return context;
          }

          @Override
          protected void hookOnSubscribe(Subscription subscription) {
            if (subscription instanceof Fuseable.QueueSubscription<?> queue) {
              mode.set(queue.requestFusion(Fuseable.ANY));
            }
          }
        });
    return mode.get();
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
