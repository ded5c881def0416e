package io.memberlist.join;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.memberlist.Config;
import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.MemberlistException;
import io.memberlist.NameTakenException;
import io.memberlist.NoSeedReachableException;
import io.memberlist.OperationInterruptedException;
import io.memberlist.SeedFailure;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class RetryingJoinTest {

  private static final Backoff EXACT = new Backoff(ofSeconds(1), 2, ofSeconds(30), Duration.ZERO);
  private static final JoinResult ONLY_ITSELF = new JoinResult(1, 0, List.of());

  private final List<Long> attemptMillis = new ArrayList<>();
  private final List<JoinFailure> failures = new ArrayList<>();
  private final List<String> joined = new ArrayList<>();
  private List<String> seeds = List.of("a:1");
  private Supplier<JoinResult> answer = () -> fail("connection refused");
  private Runnable whileSleeping = () -> {};
  private int members = 1;
  private long nanos;

  private final JoinLoop.Clock clock =
      new JoinLoop.Clock() {
        @Override
        public long nanoTime() {
          return nanos;
        }

        @Override
        public void sleep(long time) {
          nanos += time;
          whileSleeping.run();
        }
      };

  private final Memberlist node =
      (Memberlist)
          Proxy.newProxyInstance(
              Memberlist.class.getClassLoader(),
              new Class<?>[] {Memberlist.class},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "config" -> Config.lan().name("me").build();
                    case "numMembers" -> members;
                    case "join" -> {
                      attemptMillis.add(nanos / 1_000_000);
                      yield answer.get();
                    }
                    default -> throw new UnsupportedOperationException(method.getName());
                  });

  private static JoinResult fail(String reason) {
    throw new NoSeedReachableException(List.of(failure(new MemberlistException(reason))));
  }

  private static SeedFailure failure(MemberlistException cause) {
    return new SeedFailure("a:1", null, String.valueOf(cause.getMessage()), cause);
  }

  /** Runs the attempts to their end in virtual time. */
  private JoinLoop run(UnaryOperator<RetryingJoin.Builder> settings) {
    var listener =
        new JoinListener() {
          @Override
          public void onJoined(int attempt, int answered) {
            joined.add("attempt " + attempt + ", " + answered + " answered");
          }

          @Override
          public void onFailure(int attempt, JoinFailure failure, @Nullable Duration pause) {
            failures.add(failure);
          }
        };
    var builder = RetryingJoin.builder(node, () -> seeds).backoff(EXACT).listener(listener);
    var loop = settings.apply(builder).loop(clock);
    loop.run();
    return loop;
  }

  /** Returns the levels from INFO up of the default listener's lines, each with its second. */
  private List<String> loggedInAMinute() {
    var lines = new ArrayList<String>();
    var logger = (Logger) LoggerFactory.getLogger("io.memberlist.join");
    var appender =
        new AppenderBase<ILoggingEvent>() {
          @Override
          protected void append(ILoggingEvent line) {
            lines.add(line.getLevel() + " at " + nanos / 1_000_000_000);
          }
        };
    appender.start();
    logger.addAppender(appender);
    logger.setLevel(Level.INFO);
    whileSleeping = () -> members = nanos < ofSeconds(65).toNanos() ? 1 : 2;
    try {
      RetryingJoin.builder(node, () -> seeds).backoff(EXACT).loop(clock).run();
    } finally {
      logger.setLevel(null);
      logger.detachAppender(appender);
    }
    return lines;
  }

  @ParameterizedTest
  @ValueSource(strings = {"connection refused", "timed out after 10 s", "unknown host"})
  void aSeedThatMayBeStartingIsAWarningOnlyAfterThirtySeconds(String reason) {
    answer = () -> fail(reason);

    assertThat(loggedInAMinute()).containsExactly("INFO at 0", "WARN at 31");
  }

  @Test
  void aWrongKeyIsAWarningAtOnce() {
    answer = () -> fail("could not decrypt the answer");

    assertThat(loggedInAMinute()).containsExactly("WARN at 0");
  }

  @Test
  void theFirstMemberNeverWarns() {
    answer = () -> ONLY_ITSELF;

    assertThat(loggedInAMinute()).containsExactly("INFO at 0");
  }

  @Test
  void pausesDoubleUpToTheLimitUntilTheRetriesRunOut() {
    var loop = run(join -> join.maxRetries(7));

    assertThat(attemptMillis)
        .containsExactly(0L, 1000L, 3000L, 7000L, 15_000L, 31_000L, 61_000L, 91_000L);
    assertThatThrownBy(loop.outcome()::get).hasCauseInstanceOf(NoSeedReachableException.class);
  }

  @Test
  void jitterVariesAPauseInBothDirections() {
    var random = new Random(1);

    assertThat(IntStream.range(0, 100).mapToObj(i -> Backoff.DEFAULT.pauseAfter(1, random)))
        .allSatisfy(pause -> assertThat(pause).isBetween(ofMillis(500), ofMillis(1500)))
        .anyMatch(pause -> pause.toMillis() < 700)
        .anyMatch(pause -> pause.toMillis() > 1300);
  }

  @Test
  void aSeedThatComesUpLaterIsJoined() {
    answer =
        () -> {
          members = attemptMillis.size() < 3 ? 1 : 2;
          return members == 1 ? fail("connection refused") : new JoinResult(1, 1, List.of());
        };

    assertThat(run(join -> join).outcome()).succeedsWithin(Duration.ZERO);
    assertThat(joined).containsExactly("attempt 3, 1 answered");
  }

  @Test
  void aPauseEndsWhenAnotherMemberJoinsThisNode() {
    whileSleeping = () -> members = 2;

    run(join -> join);

    assertThat(joined).containsExactly("attempt 2, 0 answered");
    assertThat(nanos).isEqualTo(ofMillis(250).toNanos());
  }

  @Test
  void aFailedAttemptCountsAsJoinedIfAnotherMemberHasComeMeanwhile() {
    answer =
        () -> {
          members = 2;
          return fail("connection refused");
        };

    run(join -> join);

    assertThat(joined).containsExactly("attempt 1, 0 answered");
  }

  @Test
  void theLastAttemptComesJustBeforeTheTimeoutAndDoesNotHideTheReason() {
    answer = () -> fail(attemptMillis.size() < 5 ? "connection refused" : "timed out after 1 s");

    var loop = run(join -> join.timeout(ofSeconds(10)));

    assertThat(attemptMillis).containsExactly(0L, 1000L, 3000L, 7000L, 9000L);
    assertThatThrownBy(loop.outcome()::get).hasMessageContaining("connection refused");
  }

  @Test
  void theFirstMemberNeedNotWaitAndGoesOnTryingBeyondTheTimeout() {
    answer = () -> ONLY_ITSELF;

    var loop = run(join -> join.timeout(ofSeconds(2)).maxRetries(3));

    assertThat(loop.outcome()).succeedsWithin(Duration.ZERO);
    assertThat(failures).hasSize(4).allMatch(JoinFailure::alone);
  }

  @Test
  void aNodeWhoseOtherSeedIsDownIsTheFirstOnlyIfItNeedsNoSeed() {
    seeds = List.of("a:1", "me:1");
    answer = () -> new JoinResult(1, 0, List.of(failure(new MemberlistException("refused"))));

    run(join -> join.maxRetries(0));
    run(join -> join.maxRetries(0).minSeeds(0));

    assertThat(failures).extracting(JoinFailure::alone).containsExactly(false, true);
    assertThat(failures.get(0).cause())
        .hasMessageEndingWith("a:1: refused; me:1: only this node itself answered");
  }

  @Test
  void anAnswerWithoutEnoughMembersIsAFailureThatSaysWhy() {
    answer = () -> new JoinResult(1, 1, List.of());
    run(join -> join.maxRetries(0).minSeeds(2));
    run(join -> join.maxRetries(0));
    var taken = new NameTakenException("me", new InetSocketAddress("127.0.0.1", 1));
    answer = () -> new JoinResult(1, 0, List.of(failure(taken)));
    run(join -> join.maxRetries(0));

    assertThat(failures)
        .extracting(failure -> failure.cause().getMessage())
        .containsExactly(
            "1 of the seeds answered, but 2 are required",
            "1 of the seeds answered, but this node refuses the members there",
            taken.getMessage());
  }

  @Test
  void awaitThrowsTheLastFailure() {
    var pauses = new Backoff(Duration.ZERO, 1, Duration.ZERO, Duration.ZERO);
    try (var join = RetryingJoin.builder(node, () -> seeds).backoff(pauses).maxRetries(2).start()) {
      assertThatThrownBy(join::await).isInstanceOf(NoSeedReachableException.class);
    }

    assertThat(attemptMillis).hasSize(3);
  }

  @Test
  void awaitEndsWhenTheJoinIsClosed() throws InterruptedException {
    var tried = new CountDownLatch(1);
    answer =
        () -> {
          tried.countDown();
          return fail("connection refused");
        };
    var join = RetryingJoin.builder(node, () -> seeds).start();
    tried.await();

    join.close();

    assertThatThrownBy(join::await).isInstanceOf(OperationInterruptedException.class);
  }

  @Test
  void awaitEndsWhenTheNodeIsShutDown() {
    answer =
        () -> {
          throw new IllegalStateException("the node is not running");
        };

    try (var join = RetryingJoin.builder(node, () -> seeds).start()) {
      assertThatThrownBy(join::await).isInstanceOf(OperationInterruptedException.class);
    }
  }

  @Test
  void aBrokenSourceOfSeedsEndsTheJoinWithItsException() {
    Supplier<List<String>> broken =
        () -> {
          throw new UnsupportedOperationException("no registry");
        };

    try (var join = RetryingJoin.builder(node, broken).threads(Thread::new).start()) {
      assertThatThrownBy(join::await).hasRootCauseMessage("no registry");
    }
  }

  @Test
  void impossibleSettingsAreRefusedWithTheirValue() {
    var builder = RetryingJoin.builder(node, () -> seeds);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.maxRetries(-1))
        .withMessage("maxRetries must not be negative, but is -1");
    assertThatIllegalArgumentException().isThrownBy(() -> builder.timeout(ofSeconds(-1)));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Backoff(ofSeconds(-1), 2, ofSeconds(1), Duration.ZERO));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new Backoff(ofSeconds(1), 0.5, ofSeconds(1), Duration.ZERO));
  }
}
