package io.memberlist.cluster.request;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.memberlist.cluster.ManagedOwnership;
import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.internal.request.RequestTracing;
import io.memberlist.cluster.request.Answer.Missing;
import io.memberlist.cluster.request.Answer.Value;
import io.memberlist.cluster.request.Requests.Counter;
import io.memberlist.test.VirtualCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The first of four nodes asks the other three, which are the instances of another application. */
class AskOwnerTest {

  private static final RequestType<String, String> IS_MINE =
      new RequestType<>("is-mine", Codec.TEXT, Codec.TEXT);

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(4).joined();
  private final List<Requests> instances = new ArrayList<>();
  private Requests asker;
  private ManagedOwnership own;

  @BeforeEach
  void start() {
    for (var node : cluster.nodes().subList(1, 4)) {
      var ownership = Ownership.builder(node.memberlist(), "billing").build();
      ownership.setReady(true);
      var requests = Requests.open(node.memberlist());
      requests.handle(IS_MINE, (member, key) -> String.valueOf(ownership.isMine(key)));
      instances.add(requests);
    }
    var first = cluster.node("node-1").memberlist();
    asker = Requests.open(first, new RequestLimits(ofSeconds(5), 30, 100, 1));
    cluster.advance(ofSeconds(10));
    own = Ownership.builder(first, "shop").build();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private <T> T result(CompletableFuture<T> future) {
    cluster.awaitUntil(future::isDone, ofSeconds(1));
    return future.join();
  }

  @Test
  void evenTheFirstRequestsReachOnlyTheOwner() {
    var owners = own.of("billing");

    var futures =
        IntStream.range(0, 30)
            .mapToObj(i -> asker.askOwner(owners, "key" + i, IS_MINE, "key" + i))
            .toList();

    assertThat(futures)
        .map(this::result)
        .containsOnly(
            new Value<>("node-2", "true"),
            new Value<>("node-3", "true"),
            new Value<>("node-4", "true"));
    assertThat(handled()).isEqualTo(30);
  }

  private long handled() {
    return instances.stream().mapToLong(each -> each.count(Counter.HANDLED)).sum();
  }

  @Test
  void withoutAnOwnerTheAnswerIsMissingAtOnce() {
    var answer = result(asker.askOwner(own.of("nobody"), "key", IS_MINE, "key"));

    assertThat(answer).isEqualTo(new Missing<>("", Missing.Cause.NO_OWNER));
    assertThat(asker.count(Counter.MISSING)).isOne();
  }

  @Test
  void waitingForTheOwnersIsBoundedAndARequestThatHasEndedIsNotSent() {
    cluster.loss(1);
    var owners = own.of("billing");
    var futures =
        IntStream.range(0, 30)
            .mapToObj(i -> asker.askOwner(owners, "key", IS_MINE, "key", ofMillis(100)))
            .toList();

    assertThatExceptionOfType(RejectedExecutionException.class)
        .isThrownBy(() -> asker.askOwner(owners, "key", IS_MINE, "key"))
        .withMessageContaining("RequestLimits.maxOpen");
    assertThat(futures).map(this::result).containsOnly(new Missing<>("", Missing.Cause.TIMED_OUT));
    cluster.loss(0);
    cluster.advance(ofSeconds(10));
    assertThat(owners.instances()).hasSize(3);
    assertThat(handled()).isZero();
  }

  @Test
  void aRequestWhoseTracingThrowsDoesNotStayOpen() {
    var owners = own.of("billing");
    asker.trace(
        new RequestTracing() {
          @Override
          public byte[] asking(String type, CompletableFuture<?> result) {
            throw new IllegalStateException("no tracer");
          }
        });
    for (int i = 0; i < 30; i++) {
      assertThatExceptionOfType(IllegalStateException.class)
          .isThrownBy(() -> asker.askOwner(owners, "key", IS_MINE, "key"));
    }
    asker.trace(RequestTracing.NONE);

    assertThat(result(asker.askOwner(owners, "key", IS_MINE, "key"))).isInstanceOf(Value.class);
    cluster.advance(ofSeconds(10));
    assertThat(asker.count(Counter.MISSING)).isZero();
  }
}
