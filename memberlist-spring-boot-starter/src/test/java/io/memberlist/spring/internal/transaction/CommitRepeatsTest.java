package io.memberlist.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.test.ReactiveDatabase;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

@ExtendWith(OutputCaptureExtension.class)
class CommitRepeatsTest {

  private final List<String> repeated = new ArrayList<>();
  private final Queue<Runnable> timer = new ArrayDeque<>();
  private final ReactiveDatabase database = ReactiveDatabase.immediate();
  private final List<String> overflows = new ArrayList<>();
  private final CommitRepeats<String> repeats =
      new CommitRepeats<>(repeated::add, key -> key.charAt(0) + "*", overflows::add, timer::add);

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
    repeats.remember("before");
    var undone = begin();
    repeats.remember("earlier");
    var transaction = begin();
    repeats.remember("during");
    repeats.remember("during");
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
    repeats.remember("key");

    transactions.forEach(CommitRepeatsTest::commit);
    assertThat(repeated).hasSize(1);
    timer.remove().run();

    assertThat(repeated).hasSize(2);
  }

  @Test
  void closingSendsWhatIsDueAndLeavesTheManager() {
    var transactions = List.of(begin(), begin());
    repeats.remember("key");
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
    repeats.remember("key");

    commit(transaction);
    timer.remove().run();

    assertThat(repeated).containsExactly("key");
  }

  @Test
  void shortTransactionsThatAlwaysOverlapCauseNoOverflow() {
    var earlier = begin();
    for (int round = 0; round < 12; round++) {
      var later = begin();
      for (int i = 0; i < CommitRepeats.MOST_REMEMBERED / 10; i++) {
        repeats.remember("a" + round + "-" + i);
      }
      commit(earlier);
      timer.remove().run();
      earlier = later;
    }

    assertThat(overflows).isEmpty();
  }

  @Test
  void onlyATransactionThatOutlastsTheBoundClearsACache(CapturedOutput output) {
    var slow = begin();
    for (int i = 0; i < CommitRepeats.MOST_REMEMBERED; i++) {
      repeats.remember("a" + i);
    }
    var quick = begin();
    assertThat(output).doesNotContain("More than");
    repeats.remember("b1");
    assertThat(output).containsOnlyOnce("More than");
    assertThat(overflows).containsExactly("a*");
    commit(quick);
    assertThat(repeated).containsExactly("b1");

    commit(slow);
    timer.remove().run();

    assertThat(repeated).containsExactly("b1", "a*", "b1");
    assertThat(output).contains("More than 10000 keys", "commits: a*");
  }
}
