package io.memberlist.cluster.request;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.memberlist.Config;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.cluster.internal.request.RequestTracing;
import io.memberlist.cluster.request.Answer.Failure;
import io.memberlist.cluster.request.Answer.Missing;
import io.memberlist.cluster.request.Answer.Value;
import io.memberlist.cluster.request.Requests.Counter;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestsTest {

  private static final RequestType<String, String> ECHO = type("echo");
  private static final RequestType<String, String> OTHER = type("other");

  private final Map<String, Requests> requests = new LinkedHashMap<>();
  private final List<String> handled = new ArrayList<>();
  private VirtualCluster cluster;
  private Requests first;

  private static RequestType<String, String> type(String name) {
    return new RequestType<>(name, Codec.TEXT, Codec.TEXT);
  }

  private void start(long seed, int size, RequestLimits limits) {
    cluster = VirtualCluster.of(seed).nodes(size).joined();
    for (var node : cluster.nodes()) {
      var each = Requests.open(node.memberlist(), limits);
      each.handle(
          ECHO,
          (asker, text) -> {
            handled.add(node.name());
            return text + " " + asker + " " + node.name();
          });
      requests.put(node.name(), each);
    }
    first = requests.get("node-1");
  }

  private void start(int size) {
    start(1, size, RequestLimits.DEFAULT);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private <T> T within(Duration limit, CompletableFuture<T> future) {
    cluster.awaitUntil(future::isDone, limit);
    return future.join();
  }

  private static Failure.Cause causeOf(Answer<?> answer) {
    return ((Failure<?>) answer).cause();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberThatJoinedAfterTheAskerLeftAnswersUnlessItChoosesItsMembers(boolean chooses) {
    start(2);
    var asker = cluster.node("node-1").memberlist();
    asker.leave(ofSeconds(5));
    cluster.advance(ofSeconds(10));
    var newcomer =
        cluster
            .add(Config.lan().name("new").alive(chooses ? node -> {} : null).build())
            .memberlist();
    Requests.open(newcomer).handle(ECHO, (name, text) -> text + " " + name);
    var broadcasts = new ArrayList<String>();
    asker.channel("news", (sender, message) -> broadcasts.add(sender));
    var news = newcomer.channel("news", ChannelHandler.NONE);
    newcomer.start();
    newcomer.join(List.of(cluster.node("node-2").memberlist().localNode().addressText()));
    cluster.awaitUntil(() -> asker.node("new").isPresent(), ofSeconds(2));

    var answers = within(ofSeconds(6), first.ask(node -> true, ECHO, "hi"));
    news.send(new byte[1]);
    cluster.advance(ofSeconds(3));

    assertThat(answers.values().get("new")).isEqualTo(chooses ? null : "hi node-1");
    assertThat(newcomer.node("node-1")).isEmpty();
    assertThat(broadcasts).as("it gets only what names it").isEmpty();
  }

  @Test
  void aRequestCompletesWithItsLastAnswerInsteadOfItsTimeout() {
    start(3);

    var answers = within(ofMillis(100), first.ask(node -> true, ECHO, "hi"));

    assertThat(answers.isComplete()).isTrue();
    assertThat(answers.values().values())
        .containsExactly("hi node-1 node-1", "hi node-1 node-2", "hi node-1 node-3");
    assertThat(first.ask(node -> false, ECHO, "").join().isComplete()).isFalse();
  }

  @Test
  void slowRequestsOfOneTypeLeaveAWorkerForTheOthers() {
    start(2);
    var echoed = new AtomicReference<CompletableFuture<Answer<String>>>();
    var running = new AtomicInteger();
    var seen = new ArrayList<Object>();
    requests
        .get("node-2")
        .handle(
            OTHER,
            (asker, text) -> {
              if (running.incrementAndGet() == RequestLimits.DEFAULT.handlers()) {
                echoed.set(first.ask("node-2", ECHO, "hi"));
                cluster.advance(ofSeconds(1));
                seen.addAll(List.of(running.get(), echoed.get().isDone()));
              } else {
                cluster.advance(ofMillis(100));
              }
              return "";
            });

    IntStream.range(0, 20).forEach(i -> first.ask("node-2", OTHER, ""));
    cluster.advance(ofSeconds(5));

    assertThat(seen).containsExactly(16, true);
  }

  @Test
  void aTraceReachesTheHandlersAndTravelsAsAValueForRequestZero() {
    start(2);
    var traces = new ArrayList<String>();
    var tracing =
        new RequestTracing() {
          @Override
          public byte[] asking(String type, CompletableFuture<?> result) {
            return new byte[] {42};
          }

          @Override
          public <A> CompletionStage<A> answering(
              String type, byte[] trace, Callable<? extends CompletionStage<A>> handler)
              throws Exception {
            traces.add(type + trace[0]);
            return handler.call();
          }
        };
    requests.values().forEach(each -> each.trace(tracing));

    assertThat(within(ofSeconds(1), first.ask(node -> true, ECHO, "hi")).isComplete()).isTrue();
    assertThat(traces).containsExactly("echo42", "echo42");

    requests.get("node-2").close();
    var raw = new ArrayList<byte[]>();
    cluster.node(2).memberlist().channel("memberlist.requests", (sender, bytes) -> raw.add(bytes));
    first.ask("node-2", ECHO, "hi");
    cluster.advance(ofSeconds(1));
    assertThat(raw.get(0)).as("a value for request 0").startsWith(2, 0, 0, 0, 0, 0, 0, 0, 0);
  }

  @Test
  void eachAddresseeEndsAsAValueAFailureOrMissing() {
    start(6);
    first.handle(OTHER, (asker, text) -> "fine");
    requests.get("node-2").handle(OTHER, (asker, text) -> String.valueOf(Integer.parseInt(text)));
    requests.get("node-4").close();
    requests.get("node-5").handleAsync(OTHER, (asker, text) -> new CompletableFuture<>());
    requests.get("node-6").handle(OTHER, (asker, text) -> null);
    var names = new ArrayList<>(requests.keySet());
    names.add("stranger");

    var answers = within(ofSeconds(3), first.ask(names, OTHER, "x", ofSeconds(2)));

    assertThat(answers.values()).isEqualTo(Map.of("node-1", "fine"));
    assertThat(answers.failures())
        .map(failure -> failure.member() + " " + failure.cause())
        .containsExactly(
            "node-2 HANDLER_FAILED", "node-3 NO_HANDLER", "node-4 NO_HANDLER", "node-6 BAD_ANSWER");
    assertThat(answers.failures().get(0).message()).contains("NumberFormatException");
    assertThat(answers.all())
        .contains(
            new Missing<>("node-5", Missing.Cause.TIMED_OUT),
            new Missing<>("stranger", Missing.Cause.GONE));
    assertThat(List.of(Counter.VALUE, Counter.FAILURE, Counter.MISSING))
        .map(first::count)
        .containsExactly(1L, 4L, 2L);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAddresseeThatGoesAwayIsNotWaitedFor(boolean gracefully) {
    start(3);
    requests.get("node-2").handleAsync(OTHER, (asker, text) -> new CompletableFuture<>());
    var answers = first.ask(List.of("node-2"), OTHER, "", ofSeconds(60));
    cluster.advance(ofSeconds(1));

    if (gracefully) {
      cluster.node("node-2").memberlist().leave(ofSeconds(5));
    } else {
      cluster.node("node-2").kill();
    }

    assertThat(within(ofSeconds(30), answers).all())
        .containsExactly(new Missing<>("node-2", Missing.Cause.GONE));
  }

  @Test
  void aBlockingHandlerMayAskTheMemberThatWaitsForIt() {
    start(2);
    var second = requests.get("node-2");
    second.handle(
        OTHER,
        (asker, text) ->
            within(ofSeconds(1), second.ask(node -> true, ECHO, text)).values().toString());

    var answer = within(ofSeconds(2), first.ask("node-2", OTHER, "x"));

    assertThat(answer)
        .isEqualTo(new Value<>("node-2", "{node-1=x node-2 node-1, node-2=x node-2 node-2}"));
  }

  @Test
  void handlersThatWaitForTheirOwnRequestsLeaveRoomForThose() {
    start(1, 2, new RequestLimits(ofSeconds(5), 100, 100, 2));
    var second = requests.get("node-2");
    second.handle(
        OTHER, (asker, text) -> within(ofSeconds(9), second.ask("node-2", ECHO, text)).toString());

    var answers = IntStream.range(0, 6).mapToObj(i -> first.ask("node-2", OTHER, "x")).toList();

    for (var answer : answers) {
      assertThat(within(ofSeconds(9), answer).toString()).contains("x node-2 node-2");
    }
  }

  @Test
  void noMoreHandlersRunThanTheLimitOnceTheirOwnRequestsHaveEnded() {
    start(1, 2, new RequestLimits(ofSeconds(5), 100, 100, 1));
    var second = requests.get("node-2");
    var later = new ArrayList<CompletableFuture<Answer<String>>>();
    second.handle(
        OTHER,
        (asker, text) -> {
          within(ofSeconds(1), second.ask("node-1", ECHO, ""));
          later.add(first.ask("node-2", ECHO, ""));
          cluster.advance(ofSeconds(1));
          return handled.toString();
        });

    var answer = within(ofSeconds(3), first.ask("node-2", OTHER, ""));

    assertThat(answer).isEqualTo(new Value<>("node-2", "[node-1]"));
    assertThat(within(ofSeconds(1), later.get(0))).isInstanceOf(Value.class);
  }

  @Test
  void anAddresseeThatRestartsDoesNotGetTheRequestAgain() {
    start(2);
    var node = cluster.node("node-2").memberlist();
    within(ofSeconds(1), first.ask("node-2", ECHO, ""));
    handled.clear();
    cluster.latency(ofMillis(50), ofMillis(50));
    var answer = first.ask(List.of("node-2"), ECHO, "", ofSeconds(10));
    cluster.advance(ofMillis(10));
    cluster.partition("node-2"); // The request is on its way, but its receipt will be lost.
    cluster.advance(ofMillis(500));

    node.shutdown();
    cluster.heal();
    node.start();

    assertThat(within(ofSeconds(11), answer).missing()).containsExactly("node-2");
    assertThat(handled).containsExactly("node-2");
  }

  @Test
  void dependentStagesMayWaitForOtherRequestsEvenOnAllWorkers() {
    start(2);

    assertThat(within(ofSeconds(1), nested(20))).isEqualTo(20);
  }

  private CompletableFuture<Integer> nested(int depth) {
    return first
        .ask("node-2", ECHO, "")
        .thenApply(answer -> {
          assertThat(answer).isInstanceOf(Value.class);
          return depth == 1 ? 1 : 1 + within(ofSeconds(60), nested(depth - 1));
        });
  }

  @Test
  void sizesAndTimesAreBounded() {
    start(1, 2, new RequestLimits(ofSeconds(5), 10, 100, 1));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> first.ask("node-2", ECHO, "x".repeat(101)))
        .withMessageContainingAll("'echo' has 101 bytes", "100");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> first.ask(List.of("node-2"), ECHO, "", ofSeconds(61)))
        .withMessageContaining("at most 60 s");
    assertThat(causeOf(within(ofSeconds(1), first.ask("node-2", ECHO, "x".repeat(100)))))
        .isEqualTo(Failure.Cause.BAD_ANSWER);
  }

  @Test
  void openRequestsAreBoundedOnBothSidesAndTheirPlacesComeBack() {
    start(1, 3, new RequestLimits(ofSeconds(5), 2, 100, 1));
    var second = requests.get("node-2");
    second.handleAsync(OTHER, (asker, text) -> new CompletableFuture<>());
    first.ask("node-2", OTHER, "");
    first.ask("node-2", OTHER, "");
    cluster.advance(ofSeconds(1));

    assertThatExceptionOfType(RejectedExecutionException.class)
        .isThrownBy(() -> first.ask("node-3", ECHO, ""))
        .withMessageContaining("because 2 are open");
    assertThat(causeOf(within(ofSeconds(1), requests.get("node-3").ask("node-2", ECHO, ""))))
        .isEqualTo(Failure.Cause.BUSY);
    assertThat(List.of(first, second)).map(each -> each.count(Counter.REFUSED)).containsOnly(1L);

    cluster.advance(ofSeconds(60));
    assertThat(within(ofSeconds(1), first.ask("node-2", ECHO, ""))).isInstanceOf(Value.class);
  }

  @Test
  void requestsQueueForTheirHandler() {
    start(1, 2, new RequestLimits(ofSeconds(5), 100, 100, 2));
    var futures = new ArrayList<CompletableFuture<Answer<String>>>();

    for (int i = 0; i < 100; i++) {
      futures.add(first.ask("node-2", ECHO, "" + i));
    }
    cluster.advance(ofSeconds(1));

    for (int i = 0; i < 100; i++) {
      assertThat(futures.get(i)).isCompletedWithValue(new Value<>("node-2", i + " node-1 node-2"));
    }
  }

  @Test
  void aLargeAnswerArrives() {
    start(2);

    var answer = within(ofSeconds(2), first.ask("node-2", ECHO, "x".repeat(1_000_000)));

    assertThat(((Value<String>) answer).value()).hasSize(1_000_014);
  }

  @Test
  void bytesThatACodecCannotReadAreAFailure() {
    start(2);
    var number = new Codec<Integer>(n -> new byte[0], bytes -> (int) bytes[99]);
    requests.get("node-2").handle(new RequestType<>("other", number, number), (asker, n) -> n);

    var unreadableAnswer = first.ask("node-2", new RequestType<>("echo", number, number), 1);

    assertThat(causeOf(within(ofSeconds(1), unreadableAnswer))).isEqualTo(Failure.Cause.BAD_ANSWER);
    assertThat(causeOf(within(ofSeconds(1), first.ask("node-2", OTHER, ""))))
        .isEqualTo(Failure.Cause.BAD_REQUEST);
  }

  @Test
  void aFailureToReadDoesNotQuoteTheData() {
    start(2);
    var number =
        new Codec<Integer>(
            n -> new byte[0], bytes -> Integer.valueOf(Codec.TEXT.reader().apply(bytes)));
    requests.get("node-2").handle(new RequestType<>("other", number, number), (asker, n) -> n);

    var answer = first.ask("node-2", new RequestType<>("echo", Codec.TEXT, number), "swordfish");
    var request = first.ask("node-2", OTHER, "swordfish");

    assertThat(List.of(within(ofSeconds(1), answer), within(ofSeconds(1), request)))
        .allSatisfy(each ->
            assertThat(each)
                .asString()
                .contains("NumberFormatException")
                .doesNotContain("swordfish"));
  }

  @Test
  void aShutdownEndsTheOpenRequestsAndARestartAllowsNewOnes() {
    start(2);
    var node = cluster.node("node-1").memberlist();
    requests.get("node-2").handleAsync(OTHER, (asker, text) -> new CompletableFuture<>());
    var open = first.ask("node-2", OTHER, "");

    node.shutdown();

    assertThat(open).isCompletedWithValue(new Missing<>("node-2", Missing.Cause.STOPPED));
    assertThatIllegalStateException().isThrownBy(() -> first.ask("node-2", ECHO, ""));
    node.start();
    cluster.advance(ofMillis(1));
    assertThat(within(ofSeconds(1), first.ask("node-1", ECHO, ""))).isInstanceOf(Value.class);
  }

  @Tag("long")
  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void aHundredMembersAnswerOnceWithinTwoSecondsAtThirtyPercentLoss(long seed) {
    start(seed, 100, RequestLimits.DEFAULT);
    cluster.loss(0.3);

    var answers = within(ofSeconds(2), first.ask(node -> true, ECHO, "hi"));
    cluster.advance(ofSeconds(2));

    assertThat(answers.values()).hasSize(100);
    assertThat(handled).hasSize(100).doesNotHaveDuplicates();
  }
}
