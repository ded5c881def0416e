package io.memberlist.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.internal.eviction.Eviction;
import io.memberlist.cluster.internal.eviction.KeyText;
import io.memberlist.cluster.internal.eviction.WaitingEvictions;
import io.memberlist.spring.test.ReactiveDatabase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

class CommitRepeatsTest {

  private final List<String> repeated = new ArrayList<>();
  private final Queue<Runnable> timer = new ArrayDeque<>();
  private final ReactiveDatabase database = ReactiveDatabase.immediate();
  private final CommitRepeats repeats =
      new CommitRepeats(
          sent -> repeated.add(sent.key() == null ? sent.cache() + "*" : sent.key().text()),
          timer::add);

  /** The key's first letter names its cache. */
  private void remember(String key) {
    repeats.remember(new Eviction(key.substring(0, 1), new KeyText("text", key)));
  }

  @BeforeEach
  void watch() {
    repeats.watch(database);
    repeats.watch(database);
  }

  private Sinks.Empty<Void> begin() {
    return begin(Mono.empty());
  }

  private Sinks.Empty<Void> begin(Mono<?> first) {
    Sinks.Empty<Void> end = Sinks.empty();
    TransactionalOperator.create(database)
        .transactional(first.then(end.asMono()))
        .onErrorComplete()
        .subscribe();
    return end;
  }

  private static void commit(Sinks.Empty<Void> transaction) {
    transaction.tryEmitEmpty().orThrow();
  }

  @Test
  void aCommitRepeatsWhatWasEvictedWhileItsTransactionWasOpen() {
    remember("before");
    var undone = begin();
    remember("earlier");
    var transaction = begin();
    remember("during");
    undone.tryEmitError(new ArithmeticException()).orThrow();
    assertThat(repeated).isEmpty();

    commit(transaction);

    assertThat(repeated).containsExactly("during");
    timer.remove().run();
    assertThat(timer).isEmpty();
  }

  @Test
  void theCommitsDuringAPauseShareOneRepeat() {
    var transactions = List.of(begin(), begin(), begin(), begin());
    remember("key");

    transactions.forEach(CommitRepeatsTest::commit);
    assertThat(repeated).hasSize(1);
    timer.remove().run();

    assertThat(repeated).hasSize(2);
  }

  private Mono<?> publish() {
    return Mono.deferContextual(context -> {
      SubscriberTransactions.afterCommit(
          context,
          new EventOrder(repeats, (_, _) -> () -> {}),
          () -> repeated.add("event"),
          () -> {},
          () -> {});
      return Mono.empty();
    });
  }

  @Test
  void theEventsOfACommitFollowOneRepeat() {
    var transaction = begin(publish().then(publish()));
    remember("key");

    commit(transaction);

    assertThat(repeated).startsWith("key", "event", "event");
  }

  @Test
  void anEventAfterACommitDoesNotOvertakeARepeatThatWaitsForThePause() {
    var transactions = List.of(begin(), begin());
    remember("key");
    transactions.forEach(CommitRepeatsTest::commit);

    publish().block();
    timer.remove().run();

    assertThat(repeated).containsExactly("key", "key", "event");
  }

  @Test
  void eventsCauseABoundedNumberOfRepeatsInEachPause() {
    for (int pause = 0; pause < 2; pause++) {
      var transactions = Stream.generate(() -> begin(publish())).limit(100).toList();
      IntStream.range(0, 50).forEach(i -> remember("key" + i));
      repeated.clear();

      transactions.forEach(CommitRepeatsTest::commit);

      assertThat(repeated.get(0)).isNotEqualTo("event");
      assertThat(repeated)
          .filteredOn(sent -> !sent.equals("event"))
          .hasSizeLessThanOrEqualTo(CommitRepeats.MOST_EARLY_REPEATS + 50);
      timer.remove().run();
    }
    assertThat(repeats.overtakingEvents()).isBetween(2L, 2L * 99);
  }

  @Test
  void closingSendsWhatIsDueAndLeavesTheManager() {
    var transactions = List.of(begin(), begin());
    remember("key");
    transactions.forEach(CommitRepeatsTest::commit);

    repeats.close();

    assertThat(repeated).hasSize(2);
    assertThat(database.getTransactionExecutionListeners()).isEmpty();
  }

  @Test
  void aCallbackThatFailsAfterTheCommitLosesNoRepeat() {
    var failing =
        new TransactionSynchronization() {
          @Override
          public Mono<Void> afterCommit() {
            return Mono.error(new ArithmeticException());
          }
        };
    var transaction =
        begin(
            TransactionSynchronizationManager.forCurrentTransaction()
                .doOnNext(current -> current.registerSynchronization(failing)));
    remember("key");

    commit(transaction);
    timer.remove().run();

    assertThat(repeated).containsExactly("key");
  }

  @Test
  void shortTransactionsThatAlwaysOverlapCauseNoOverflow() {
    var earlier = begin();
    for (int round = 0; round < 12; round++) {
      var later = begin();
      for (int i = 0; i < WaitingEvictions.MOST_KEYS / 10; i++) {
        remember("a" + round + "-" + i);
      }
      commit(earlier);
      timer.remove().run();
      earlier = later;
    }

    assertThat(repeated).doesNotContain("a*");
  }

  @Test
  void onlyATransactionThatOutlastsTheBoundClearsACache() {
    var slow = begin();
    for (int i = 0; i < WaitingEvictions.MOST_KEYS; i++) {
      remember("a" + i);
    }
    var quick = begin();
    remember("a-last");
    commit(quick);
    assertThat(repeated).containsExactly("a-last");

    commit(slow);
    timer.remove().run();

    assertThat(repeated).containsExactly("a-last", "a*");
  }
}
