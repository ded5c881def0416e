package io.memberlist.spring.internal.request;

import io.memberlist.cluster.Ownership;
import io.memberlist.cluster.request.Answers;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.internal.events.MemberlistClusterEventsAutoConfiguration;
import io.memberlist.spring.internal.jobs.MemberlistCoordinatorAutoConfiguration;
import io.memberlist.spring.internal.ownership.MemberlistOwnershipAutoConfiguration;
import io.memberlist.spring.request.ClusterRequest;
import io.memberlist.spring.request.ClusterRequestHandler;
import io.memberlist.spring.request.ClusterRequests;
import io.memberlist.spring.request.Question;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import reactor.core.publisher.Mono;

/** An application with a handler of each shape. */
class Shop {

  static final ApplicationContextRunner RUNNER =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class,
                  MemberlistCoordinatorAutoConfiguration.class,
                  MemberlistOwnershipAutoConfiguration.class,
                  MemberlistRequestsAutoConfiguration.class))
          .withPropertyValues(
              "spring.application.name=shop",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0",
              "memberlist.ownership.takeover-delay=0",
              "memberlist.requests.timeout=30s");

  record Price(String sku, BigDecimal amount) {}

  @ClusterRequest("price")
  record GetPrice(String sku) implements Question<Price> {}

  @ClusterRequest("prices")
  record GetPrices() implements Question<List<Price>> {}

  @ClusterRequest("find")
  record Find(String sku) implements Question<Optional<Price>> {}

  @ClusterRequest("who-asks")
  record WhoAsks() implements Question<String> {}

  @ClusterRequest("confirm")
  record Confirm(boolean fail) implements Question<Void> {}

  @ClusterRequest("survey")
  record Survey() implements Question<Integer> {}

  @ClusterRequest("is-mine")
  record IsMine(String key) implements Question<Boolean> {}

  @ClusterRequest("hold")
  record Hold(String padding) implements Question<Void> {}

  static final Price TEA = new Price("tea", new BigDecimal("9.950"));

  final CompletableFuture<Void> released = new CompletableFuture<>();
  private final ClusterRequests requests;
  private final Ownership ownership;

  Shop(ClusterRequests requests, Ownership ownership) {
    this.requests = requests;
    this.ownership = ownership;
  }

  @ClusterRequestHandler
  Mono<Price> price(GetPrice request) {
    return Mono.just(TEA).filter(price -> price.sku().equals(request.sku()));
  }

  @ClusterRequestHandler
  CompletableFuture<List<Price>> prices(GetPrices request) {
    return CompletableFuture.completedFuture(List.of(TEA));
  }

  @ClusterRequestHandler
  Optional<Price> find(Find request) {
    return price(new GetPrice(request.sku())).blockOptional();
  }

  @ClusterRequestHandler
  String whoAsks(WhoAsks request, String asker) {
    return asker;
  }

  @ClusterRequestHandler
  void confirm(Confirm request) throws IOException {
    if (request.fail()) {
      throw new IOException("the disk is full");
    }
  }

  @ClusterRequestHandler
  int survey(Survey request) {
    Answers<String> answers = requests.askAll(new WhoAsks()).join();
    return answers.values().size();
  }

  @ClusterRequestHandler
  boolean isMine(IsMine request) {
    return ownership.isMine(request.key());
  }

  @ClusterRequestHandler
  CompletableFuture<Void> hold(Hold request) {
    return released;
  }
}
