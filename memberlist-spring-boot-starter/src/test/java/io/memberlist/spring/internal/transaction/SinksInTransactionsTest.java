package io.memberlist.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Reactor calls no hook for a sink, and runs its subscribers on the stack of the emitter. */
class SinksInTransactionsTest extends HookedReactor {

  /** Each pipeline waits for a reply, and then publishes once. */
  private Map<String, Function<Mono<Integer>, Publisher<?>>> waiters() {
    var one = Mono.just(1);
    var all = new LinkedHashMap<String, Function<Mono<Integer>, Publisher<?>>>();
    all.put("map", reply -> reply.map(this::seen));
    all.put("second operator", reply -> reply.hide().map(this::seen));
    all.put("checkpoint", reply -> reply.checkpoint().map(this::seen));
    all.put("doOnNext", reply -> reply.doOnNext(this::seen));
    all.put("doOnSuccess", reply -> reply.doOnSuccess(this::seen));
    all.put("flatMap", reply -> reply.flatMap(n -> Mono.just(seen(n))));
    all.put("flatMapMany", reply -> reply.flatMapMany(n -> Flux.just(seen(n))));
    all.put("delayUntil", reply -> reply.delayUntil(n -> Mono.just(seen(n))));
    all.put("zipWhen", reply -> reply.zipWhen(n -> Mono.just(seen(n))));
    all.put("flux", reply -> reply.flux().map(this::seen));
    all.put("before then", reply -> reply.then(one.flatMap(n -> Mono.just(seen(n)))));
    all.put("before a callable", reply -> reply.then(sending("it")));
    all.put("after then", reply -> one.then(reply).map(this::seen));
    all.put("after two thens", reply -> one.then(one).then(reply).map(this::seen));
    all.put("thenMany", reply -> one.thenMany(reply).map(this::seen));
    all.put("concat", reply -> Flux.concat(reply, Mono.empty()).map(this::seen));
    all.put("merge", reply -> Flux.merge(reply, Mono.empty()).map(this::seen));
    all.put("when", reply -> Mono.when(reply, one).doOnSuccess(this::seen));
    all.put("first", reply -> reply.or(Mono.never()).map(this::seen));
    all.put("zip", reply -> Mono.zip(reply, one).map(this::seen));
    all.put("zip's function", reply -> reply.zipWith(one, (a, b) -> seen(a)));
    all.put("zip of three", reply -> one.zipWith(one).zipWith(reply, (a, b) -> seen(a)));
    all.put("zip of a list", reply -> Mono.zip(List.of(reply, one), this::seen));
    all.put("zip of fluxes", reply -> Flux.zip(reply, one, (a, b) -> seen(a)));
    all.put("from flatMap", reply -> one.hide().flatMap(n -> reply).map(this::seen));
    all.put("from a constant's flatMap", reply -> one.flatMap(n -> reply).map(this::seen));
    all.put(
        "from concatMap",
        reply -> Flux.range(0, 2).concatMap(n -> n == 0 ? reply : Mono.just(seen(n)), 8));
    all.put("using", reply -> Mono.using(() -> 1, n -> reply, this::seen));
    all.put("using a flux", reply -> Flux.using(() -> 1, n -> reply, this::seen));
    all.put("usingWhen", reply -> Mono.usingWhen(one, n -> reply, n -> Mono.just(seen(n))));
    all.put("usingWhen a flux", reply -> Flux.usingWhen(one, n -> reply, n -> Mono.just(seen(n))));
    all.put("as a resource", reply -> Mono.usingWhen(reply, n -> Mono.just(seen(n)), n -> one));
    all.put("fallback", reply -> Mono.empty().switchIfEmpty(reply).map(this::seen));
    return all;
  }

  /** The waiter and the emitter each have a transaction that commits, rolls back, or is absent. */
  @ParameterizedTest
  @CsvSource({"true,", "false,", "true,false", "false,true", ",false"})
  void aSinkNeitherEndsTheWaitersTransactionNorLendsItTheEmitters(Boolean waiter, Boolean emitter) {
    var wrong = new ArrayList<String>();
    waiters()
        .forEach(
            (name, pipeline) -> {
              var reply = Sinks.<Integer>one();
              var done = start(waiter, pipeline.apply(reply.asMono()));
              assertThat(reply.currentSubscriberCount()).as(name).isOne();
              start(emitter, Mono.fromRunnable(() -> reply.tryEmitValue(1)));
              assertThat(done).as(name).isCompleted();
              if (sent.size() != (Boolean.FALSE.equals(waiter) ? 0 : 1)) {
                wrong.add(name);
              }
              sent.clear();
            });

    assertThat(wrong).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true,", "false,", "true,false", "false,true", ",false"})
  void soDoesEverySinkOfManyValues(Boolean waiter, Boolean emitter) {
    for (var sink :
        List.<Sinks.Many<Integer>>of(
            Sinks.many().unicast().onBackpressureBuffer(),
            Sinks.many().multicast().onBackpressureBuffer(),
            Sinks.many().multicast().directBestEffort(),
            Sinks.unsafe().many().replay().all())) {
      var done = start(waiter, sink.asFlux().map(this::seen).next());
      start(emitter, Mono.fromRunnable(() -> sink.tryEmitNext(1)));
      assertThat(done).isCompleted();
    }

    assertThat(sent).hasSize(Boolean.FALSE.equals(waiter) ? 0 : 4);
  }

  /** A bean's constructor runs before the hooks are installed. */
  @ParameterizedTest
  @CsvSource({"true,", "false,", "true,false", "false,true", ",false"})
  void soDoesAPipelineThatIsOlderThanTheHooks(Boolean waiter, Boolean emitter) {
    transactions.close();
    var reply = Sinks.<Integer>one();
    var cached = reply.asMono().cache();
    var whole = reply.asMono().map(this::seen).doOnNext(this::seen);
    watch();

    var done = start(waiter, Mono.when(cached.doOnNext(this::seen), whole));
    start(emitter, Mono.fromRunnable(() -> reply.tryEmitValue(1)));

    assertThat(done).isCompleted();
    assertThat(sent).hasSize(Boolean.FALSE.equals(waiter) ? 0 : 3);
  }

  @Test
  void eachEndOfUsingWhenKeepsItsOwnCleanUp() {
    var cleanUps = new ArrayList<String>();
    Function<String, Mono<?>> cleanUp = name -> Mono.fromRunnable(() -> cleanUps.add(name));

    for (var use : List.of(Mono.empty(), Mono.error(new ArithmeticException()), Mono.never())) {
      Mono.usingWhen(
              Mono.just(1),
              n -> use,
              n -> cleanUp.apply("completed"),
              (n, e) -> cleanUp.apply("failed"),
              n -> cleanUp.apply("cancelled"))
          .onErrorComplete()
          .subscribe()
          .dispose();
    }

    assertThat(cleanUps).containsExactly("completed", "failed", "cancelled");
  }

  @Test
  void aSubscriberOfASinkIsNoPartOfTheEmittersTransaction() {
    var reply = Sinks.<String>one();
    reply.asMono().subscribe(this::send);

    start(false, Mono.fromRunnable(() -> reply.tryEmitValue("other")).then(sending("own")));

    assertThat(sent).containsExactly("other");
  }
}
