package io.memberlist.internal.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.JoinResult;
import io.memberlist.SeedFailure;
import io.memberlist.internal.core.Output.StreamResult;
import io.memberlist.internal.wire.CodecRefusal;
import io.memberlist.transport.Address;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JoinRunTest {

  private static final Duration LIMIT = Duration.ofSeconds(10);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Address> contacted = Collections.synchronizedList(new ArrayList<>());

  @AfterEach
  void end() {
    threads.shutdownNow();
  }

  @Test
  void everyAddressIsContactedAlsoAfterTheFirstSuccess() throws Exception {
    var run =
        new JoinRun(seed -> List.of(address(1), address(2)), reached(contacted::add), threads);
    run.addSeed("two");

    var result = finish(run);

    assertThat(result.reached()).isEqualTo(2);
    assertThat(contacted).containsExactlyInAnyOrder(address(1), address(2));
  }

  @Test
  void anAddressOfTwoSeedsIsContactedOnce() throws Exception {
    var run = new JoinRun(seed -> List.of(address(1)), reached(contacted::add), threads);
    run.addSeed("a");
    run.addSeed("b");

    var result = finish(run);

    assertThat(result.reached()).isEqualTo(1);
    assertThat(contacted).hasSize(1);
  }

  @Test
  void failuresNameSeedAddressAndReasonInTheOrderOfTheSeeds() throws Exception {
    var run =
        new JoinRun(
            seed -> {
              switch (seed) {
                case "unknown":
                  throw new UnknownHostException(seed);
                case "bad":
                  throw new IllegalArgumentException("port 99999");
                default:
                  return List.of(address(3));
              }
            },
            to -> {
              return CompletableFuture.failedFuture(
                  StreamFailedException.of(to, new ConnectException("refused"), false, LIMIT));
            },
            threads);
    List.of("unknown", "bad", "closed").forEach(run::addSeed);

    var failures = finish(run).failures();

    assertThat(failures).extracting(SeedFailure::seed).containsExactly("unknown", "bad", "closed");
    assertThat(failures)
        .extracting(SeedFailure::reason)
        .containsExactly("unknown host", "not an address: port 99999", "connection refused");
    assertThat(failures.get(2).address()).isEqualTo(address(3).socketAddress());
  }

  @Test
  void atMostTenAreContactedAtATime() throws Exception {
    var active = new AtomicInteger();
    var most = new AtomicInteger();
    var together = new CountDownLatch(10);
    var run =
        new JoinRun(
            seed -> List.of(),
            reached(to -> {
              most.accumulateAndGet(active.incrementAndGet(), Math::max);
              together.countDown();
              awaitQuietly(together);
              active.decrementAndGet();
              return true;
            }),
            threads);
    for (int i = 0; i < 33; i++) {
      run.addAddress(address(i));
    }

    var result = finish(run);

    assertThat(result.reached()).isEqualTo(33);
    assertThat(most.get()).isEqualTo(10);
  }

  @Test
  void whatIsNotFinishedAtTheLimitTimedOutAndTheRestCounts() throws Exception {
    var never = new CountDownLatch(1);
    var reached = new CountDownLatch(1);
    var run =
        new JoinRun(
            seed -> List.of(),
            reached(to -> {
              if (to.equals(address(1))) {
                reached.countDown();
              } else {
                awaitQuietly(never);
              }
              return true;
            }),
            threads);
    run.addAddress(address(1));
    run.addAddress(address(2));

    var done = run.start();
    reached.await(60, SECONDS);
    await().until(() -> run.result(Duration.ofMillis(50)).reached() == 1);
    run.cancel(new IllegalStateException("limit"));
    var result = run.result(Duration.ofMillis(50));
    never.countDown();

    assertThat(result.failures())
        .extracting(SeedFailure::reason)
        .containsExactly("timed out after 50 ms");
    assertThatThrownBy(() -> done.get(60, SECONDS)).isInstanceOf(ExecutionException.class);
  }

  @Test
  void theOwnAddressCountsAsReachedButNotAsAnother() throws Exception {
    var run = new JoinRun(seed -> List.of(), reached(to -> !to.equals(address(1))), threads);
    run.addAddress(address(1));
    run.addAddress(address(2));

    var result = finish(run);

    assertThat(result).isEqualTo(new JoinResult(2, 1, List.of()));
  }

  @Test
  void withoutAnyThreadEverySeedFails() throws Exception {
    var run =
        new JoinRun(
            seed -> List.of(),
            reached(contacted::add),
            task -> {
              throw new RejectedExecutionException("none left");
            });
    run.addAddress(address(1));

    var result = finish(run);

    assertThat(result.failures())
        .extracting(SeedFailure::reason)
        .containsExactly("failed: none left");
  }

  @Test
  void nothingToDoIsDoneAtOnce() throws Exception {
    assertThat(finish(new JoinRun(seed -> List.of(), reached(contacted::add), threads)).reached())
        .isZero();
  }

  @Test
  void reasonsAreThoseOfTheClosedList() {
    assertThat(failure(new SocketTimeoutException("x"), false).reason())
        .isEqualTo("timed out after 10 s");
    assertThat(failure(new NoRouteToHostException("No route to host"), false).reason())
        .isEqualTo("unreachable: No route to host");
    assertThat(failure(new IOException("no route"), false).reason())
        .isEqualTo("unreachable: no route");
    assertThat(failure(new ConnectException("Verbindungsaufbau abgelehnt"), false))
        .satisfies(refused -> assertThat(refused.reason()).isEqualTo("connection refused"))
        .satisfies(refused -> assertThat(refused.result()).isEqualTo(StreamResult.REFUSED));
    assertThat(StreamFailedException.refused("no key").reason()).isEqualTo("refused: no key");
    assertThat(StreamFailedException.vetoed(new IllegalStateException("not you")).reason())
        .isEqualTo("vetoed by MergeDelegate: not you");
    assertThat(failure(new EOFException(), true).reason())
        .isEqualTo("connection closed without an answer (different label or encryption?)");
    assertThat(failure(CodecRefusal.UNSUPPORTED_TYPE.with("type 99"), true).reason())
        .isEqualTo("the answer is not memberlist's (is this the right port?)");
    assertThat(failure(new IllegalArgumentException("boom"), true).reason())
        .isEqualTo("failed: boom");
  }

  private static StreamFailedException failure(Exception e, boolean connected) {
    return (StreamFailedException) StreamFailedException.of(address(1), e, connected, LIMIT);
  }

  /** Has the answer when it returns, as where there are threads. */
  private static JoinRun.Contact reached(Predicate<Address> others) {
    return to -> CompletableFuture.completedFuture(others.test(to));
  }

  private static JoinResult finish(JoinRun run) throws Exception {
    run.start().get(60, SECONDS);
    return run.result(LIMIT);
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await(60, SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static Address address(int port) {
    return new Address(new InetSocketAddress("127.0.0.1", 1000 + port), null);
  }
}
