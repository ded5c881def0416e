package io.memberlist.cluster.request;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.cluster.request.Requests.Counter;
import io.memberlist.metrics.Metric;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Bursts of requests that are within the limits, but together several times the backlog. */
class BurstsTest {

  private static final RequestType<String, String> PAGE =
      new RequestType<>("page", Codec.TEXT, Codec.TEXT);
  private static final int BACKLOG_BYTES = 1024 * 1024;
  private static final int BURST = 200;
  private static final String LARGE = "x".repeat(20_000);
  private static final RequestLimits LIMITS = new RequestLimits(ofSeconds(30), BURST, 32_000, 16);

  private final List<Requests> nodes = new ArrayList<>();
  private VirtualCluster cluster;
  private Requests responder;

  private void start(int size) {
    cluster =
        VirtualCluster.of(1)
            .preset(() -> Config.lan().channelBacklogBytes(BACKLOG_BYTES))
            .nodes(size)
            .joined();
    cluster.nodes().forEach(node -> nodes.add(Requests.open(node.memberlist(), LIMITS)));
    responder = nodes.get(0);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private List<CompletableFuture<Answer<String>>> burst(int asker, int count, String question) {
    return IntStream.range(0, count)
        .mapToObj(i -> nodes.get(asker - 1).ask("node-1", PAGE, question))
        .toList();
  }

  private void assertAnswered(List<CompletableFuture<Answer<String>>> open, Duration limit) {
    cluster.awaitUntil(() -> open.stream().allMatch(CompletableFuture::isDone), limit);
    assertThat(open.stream().map(CompletableFuture::join).filter(a -> !(a instanceof Answer.Value)))
        .isEmpty();
    for (var node : cluster.nodes()) {
      assertThat(node.memberlist().statistics().get(Metric.CHANNEL_DROPPED_FULL)).isZero();
    }
  }

  @Test
  void largeAnswersAllArrive() {
    start(2);
    responder.handle(PAGE, (asker, text) -> LARGE);

    assertAnswered(burst(2, BURST, ""), ofSeconds(31));
    assertAnswered(burst(1, BURST, ""), ofSeconds(31));
    assertThat(responder.count(Counter.HANDLED)).isEqualTo(2 * BURST);
  }

  @Test
  void moreAskersThanTheBacklogHasSharesTakeTurns() {
    start(21);
    responder.handle(PAGE, (asker, text) -> LARGE);
    var open = new ArrayList<CompletableFuture<Answer<String>>>();

    IntStream.rangeClosed(2, 21).forEach(asker -> open.addAll(burst(asker, BURST / 20, "")));

    assertAnswered(open, ofSeconds(31));
  }

  @Test
  void futuresThatCompleteTogetherLoseNothing() {
    start(2);
    var page = new CompletableFuture<String>();
    responder.handleAsync(PAGE, (asker, text) -> page);
    var open = burst(2, BURST, "");
    cluster.awaitUntil(() -> responder.count(Counter.HANDLED) == BURST, ofSeconds(5));

    page.complete(LARGE);

    assertAnswered(open, ofSeconds(31));
  }

  @Test
  void largeQuestionsWaitUntilASlowHandlerCanTakeThem() {
    start(2);
    var ready = new CompletableFuture<String>();
    responder.handleAsync(PAGE, (asker, text) -> ready);
    var open = burst(2, BURST, LARGE);
    cluster.advance(ofSeconds(3));

    ready.complete(LARGE);

    assertAnswered(open, ofSeconds(31));
  }

  @Test
  void aFrozenMemberHoldsUpNoQuestionForAnother() {
    start(3);
    responder.handle(PAGE, (asker, text) -> "");
    cluster.partition("node-3");

    for (int i = 0; i < BURST / 2; i++) {
      nodes.get(1).ask("node-3", PAGE, LARGE);
    }

    assertAnswered(burst(2, BURST / 2, LARGE), ofSeconds(2));
  }

  @Test
  void aFrozenAskerHoldsUpNobodyElseAndIsGivenUpAtItsTimeout() {
    start(3);
    responder.handle(
        PAGE,
        (asker, text) -> {
          if (text.equals("freeze")) {
            cluster.partition(asker);
          }
          return LARGE;
        });
    cluster.latency(ofMillis(5), ofMillis(5));
    burst(3, BURST, "freeze");
    cluster.advance(ofMillis(500));
    long handled = responder.count(Counter.HANDLED);

    assertAnswered(burst(2, BURST, ""), ofSeconds(4));

    assertThat(handled).as("the handlers that ran for the frozen asker").isBetween(1L, 30L);
    assertThat(responder.count(Counter.REFUSED)).isZero();
    cluster.advance(ofSeconds(32));
    assertThat(responder.count(Counter.REFUSED)).isGreaterThan(BURST / 2);
  }

  @Test
  void anAskerThatRestartsInABurstGetsAnswersAgain() {
    start(2);
    var page = new CompletableFuture<String>();
    responder.handleAsync(PAGE, (asker, text) -> page);
    burst(2, 20, "");
    cluster.awaitUntil(() -> responder.count(Counter.HANDLED) == 20, ofSeconds(5));
    var asker = cluster.node(2).memberlist();
    asker.shutdown();
    page.complete(LARGE);
    cluster.advance(ofMillis(500));

    asker.start();
    asker.join(List.of(cluster.node(1).memberlist().localNode().addressText()));

    assertAnswered(burst(2, 20, ""), ofSeconds(5));
  }
}
