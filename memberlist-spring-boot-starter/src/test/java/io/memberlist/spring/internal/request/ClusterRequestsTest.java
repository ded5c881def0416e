package io.memberlist.spring.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.Tags;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.request.Answer;
import io.memberlist.cluster.request.Answer.Failure;
import io.memberlist.cluster.request.Answer.Missing;
import io.memberlist.cluster.request.Answer.Value;
import io.memberlist.spring.cluster.ClusterEventCodec;
import io.memberlist.spring.internal.ownership.NodeOwnership;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

@Tag("boot")
@Tag("sockets")
class ClusterRequestsTest {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The caller's own copy of the types, from a version with other fields. */
  record Offer(String sku, String currency) {}

  @ClusterRequest("price")
  record GetOffer(String sku, String customer) implements Question<Offer> {}

  @ClusterRequest("unknown")
  record Unknown() implements Question<Void> {}

  private static ApplicationContextRunner shop(ApplicationContextRunner runner, String name) {
    return runner.withPropertyValues("memberlist.name=" + name).withBean(Shop.class);
  }

  @Tag("long")
  @ParameterizedTest(name = "with Jackson: {0}")
  @ValueSource(booleans = {false, true})
  void anotherApplicationAsksOneMemberAllInstancesAndAnOwner(boolean jackson) {
    var runner =
        jackson
            ? Shop.RUNNER
            : Shop.RUNNER.withClassLoader(
                new FilteredClassLoader("tools.jackson", "com.fasterxml"));
    var web = runner.withPropertyValues("memberlist.name=web", "spring.application.name=web");
    shop(runner, "a")
        .run(a ->
            shop(runner, "b")
                .run(b ->
                    web.run(caller -> {
                      assertThat(caller.getBeansOfType(ClusterEventCodec.class))
                          .hasSize(jackson ? 1 : 0);
                      var requests = caller.getBean(ClusterRequests.class);
                      join(a, b, caller);
                      askOne(requests, a.getBean(Memberlist.class).localNode());
                      askAll(requests);
                      askOwners(requests, a.getBean(Ownership.class), b.getBean(Ownership.class));
                      assertThat(NodeOwnership.ifTakingPart(caller.getBeanFactory())).isEmpty();
                    })));
  }

  @Test
  void instancesWhoseDelegateSuppliesTheMetadataAskOnlyTheirOwnApplication() {
    var unnamed = Shop.RUNNER.withBean(OwnMetadata.class);
    var named = shop(unnamed, "web").withPropertyValues("spring.application.name=web");
    shop(unnamed, "a")
        .run(a ->
            shop(unnamed, "b")
                .run(b ->
                    named.run(web -> {
                      join(a, b, web);

                      var answers =
                          a.getBean(ClusterRequests.class).askAll(new Shop.WhoAsks()).join();
                      assertThat(answers.values()).containsOnlyKeys("a", "b");
                      assertThat(answers.isComplete()).isTrue();
                      assertThat(
                              web.getBean(ClusterRequests.class)
                                  .askAll(new Shop.WhoAsks())
                                  .join()
                                  .values())
                          .containsOnlyKeys("web");
                    })));
  }

  static class OwnMetadata implements Delegate {
    @Override
    public byte[] nodeMeta(int limit) {
      return Tags.encode(Map.of("rack", "r7"));
    }
  }

  private static void join(ApplicationContext... contexts) {
    var nodes = List.of(contexts).stream().map(each -> each.getBean(Memberlist.class)).toList();
    var addresses = nodes.stream().map(each -> each.localNode().addressText()).toList();
    nodes.forEach(each -> each.join(addresses));
    await().atMost(PATIENCE).until(() -> nodes.stream().allMatch(each -> each.numMembers() == 3));
  }

  private static void askOne(ClusterRequests requests, Node a) {
    assertThat(requests.ask(a, new Shop.WhoAsks()).join()).isEqualTo(new Value<>("a", "web"));
    assertThat(value(requests.ask(a, new Shop.GetPrice("tea")))).isEqualTo(Shop.TEA);
    assertThat(value(requests.ask(a, new Shop.GetPrices()))).containsExactly(Shop.TEA);
    assertThat(value(requests.ask(a, new Shop.Find("tea")))).contains(Shop.TEA);
    assertThat(value(requests.ask(a, new Shop.Find("rum")))).isEqualTo(Optional.empty());
    assertThat(value(requests.ask(a, new GetOffer("tea", "x")))).isEqualTo(new Offer("tea", null));
    assertThat(failure(requests.ask(a, new Shop.GetPrice("rum"))))
        .contains("BAD_ANSWER", "declare the answer as an Optional");
    assertThat(failure(requests.ask(a, new Shop.Confirm(true))))
        .isEqualTo("HANDLER_FAILED java.io.IOException: the disk is full");
    assertThat(failure(requests.ask(a, new Unknown()))).startsWith("NO_HANDLER");
  }

  private static void askAll(ClusterRequests requests) {
    var confirmed = requests.askAll("SHOP", new Shop.Confirm(false)).join();
    assertThat(confirmed.isComplete()).isTrue();
    assertThat(confirmed.values()).containsOnlyKeys("a", "b");
    assertThat(requests.askAll("shop", new Shop.Survey()).join().values())
        .isEqualTo(Map.of("a", 2, "b", 2));
    assertThat(requests.askAll(new Unknown()).join().all())
        .map(Answer::member)
        .containsExactly("web");
    assertThat(requests.askAll("nobody", new Unknown()).join().isComplete()).isFalse();
  }

  private static void askOwners(ClusterRequests requests, Ownership a, Ownership b) {
    await().atMost(PATIENCE).until(() -> a.instances().size() == 2 && b.instances().size() == 2);
    for (var key : List.of("1", "2", "3", "4", "5", "6")) {
      await().pollDelay(Duration.ZERO).atMost(PATIENCE).until(() -> a.isMine(key) != b.isMine(key));
      assertThat(requests.askOwner("shop", key, new Shop.IsMine(key)).join())
          .isEqualTo(new Value<>(a.isMine(key) ? "a" : "b", true));
    }
    assertThat(requests.askOwner("1", new Shop.IsMine("1")).join())
        .isEqualTo(new Missing<>("", Missing.Cause.NO_OWNER));
  }

  private static <A> A value(CompletableFuture<Answer<A>> future) {
    assertThat(future.join()).isInstanceOf(Value.class);
    return ((Value<A>) future.join()).value();
  }

  private static <A> String failure(CompletableFuture<Answer<A>> future) {
    var failure = (Failure<A>) future.join();
    return failure.cause() + " " + failure.message();
  }

  @Test
  void refusalsNameTheirPropertyAndAreCounted() {
    shop(Shop.RUNNER, "a")
        .withBean(SimpleMeterRegistry.class)
        .withPropertyValues("memberlist.requests.max-open=1", "memberlist.requests.max-size=100B")
        .run(context -> {
          var requests = context.getBean(ClusterRequests.class);
          var held = requests.askAll(new Shop.Hold(""));

          assertThatExceptionOfType(RejectedExecutionException.class)
              .isThrownBy(() -> requests.askAll(new Shop.WhoAsks()))
              .withMessageContaining("memberlist.requests.max-open");
          assertThatIllegalArgumentException()
              .isThrownBy(() -> requests.askAll(new Shop.Hold("x".repeat(100))))
              .withMessageContaining("memberlist.requests.max-size from 100 bytes");
          context.getBean(Shop.class).released.complete(null);
          assertThat(held.join().isComplete()).isTrue();

          var meters = context.getBean(MeterRegistry.class);
          var answers = meters.get("memberlist.requests.answers").tag("outcome", "value");
          assertThat(answers.functionCounter().count()).isOne();
          assertThat(meters.get("memberlist.requests.handled").functionCounter().count()).isOne();
          assertThat(meters.get("memberlist.requests.refused").functionCounter().count())
              .isEqualTo(2);
        });
  }

  @Test
  void aRequestEndsWithItsTimeoutAndNeedsARunningNode() {
    shop(Shop.RUNNER, "a")
        .run(context -> {
          var requests = context.getBean(ClusterRequests.class).withTimeout(Duration.ofMillis(200));

          assertThat(requests.askAll(new Shop.Hold("")).join().values()).isEmpty();
          context.getBean(Memberlist.class).shutdown();
          assertThatIllegalStateException()
              .isThrownBy(() -> requests.askAll(new Shop.WhoAsks()))
              .withMessageContaining("not running");
        });
  }

  @ClusterRequest("pay")
  record PayWithText(String card) implements Question<Void> {}

  @ClusterRequest("pay")
  record PayWithNumber(long card) implements Question<Void> {}

  static class Till {
    @ClusterRequestHandler
    void pay(PayWithNumber request) {}
  }

  @ExtendWith(OutputCaptureExtension.class)
  @ParameterizedTest(name = "with Jackson: {0}")
  @ValueSource(booleans = {false, true})
  void anUnreadableRequestIsLoggedWithoutItsValue(boolean jackson, CapturedOutput log) {
    var runner =
        jackson
            ? Shop.RUNNER
            : Shop.RUNNER.withClassLoader(
                new FilteredClassLoader("tools.jackson", "com.fasterxml"));
    runner
        .withBean(Till.class)
        .run(context -> {
          var local = context.getBean(Memberlist.class).localNode();
          var requests = context.getBean(ClusterRequests.class);

          assertThat(failure(requests.ask(local, new PayWithText("confidential"))))
              .startsWith("BAD_REQUEST")
              .contains("PayWithNumber", "Both applications need the same version");
        });

    assertThat(log).contains("Could not answer request 'pay'").doesNotContain("confidential");
  }

  interface Card {}

  record DebitCard(String number) implements Card {}

  @ClusterRequest("charge")
  record Charge(Card card) implements Question<Void> {}

  static class Bank {
    @ClusterRequestHandler
    void charge(Charge request) {}
  }

  @Test
  void aRequestThatJacksonCannotCreateIsRefusedWithARemedy() {
    Shop.RUNNER
        .withBean(Bank.class)
        .run(context -> {
          var local = context.getBean(Memberlist.class).localNode();
          var request = new Charge(new DebitCard("confidential"));

          assertThatIllegalArgumentException()
              .isThrownBy(() -> context.getBean(ClusterRequests.class).ask(local, request).join())
              .withMessageContainingAll("Charge[\"card\"]", "@JsonTypeInfo")
              .withMessageNotContaining("confidential");
        });
  }
}
