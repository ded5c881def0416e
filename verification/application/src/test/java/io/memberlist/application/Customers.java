package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The load. In each round a customer changes the price of a product of its own on one instance and
 * buys it there, and then waits until every instance shows that price and has heard of the
 * purchase. No cache has a time to live, so a lost eviction or event ends the round with a failure.
 */
final class Customers implements AutoCloseable {

  private static final int COUNT = 3;

  private final Deployment deployment;
  private final List<CompletableFuture<Void>> threads;
  private final AtomicLongArray rounds = new AtomicLongArray(COUNT);
  private final AtomicLong longestStaleNanos = new AtomicLong();
  private volatile boolean closed;

  Customers(Deployment deployment) {
    this.deployment = deployment;
    threads =
        IntStream.range(0, COUNT)
            .mapToObj(customer ->
                CompletableFuture.runAsync(() -> run(customer), task -> new Thread(task).start()))
            .toList();
  }

  /** Waits until each customer has used each instance once more. */
  void awaitRounds() {
    for (int i = 0; i < COUNT; i++) {
      int customer = i;
      long target = rounds.get(customer) + 1 + deployment.serving().size();
      Await.until(
          "more rounds", () -> threads.get(customer).isDone() || rounds.get(customer) >= target);
      assertThat(threads.get(customer)).isNotCompletedExceptionally();
    }
  }

  private void run(int customer) {
    while (!closed) {
      var instances = deployment.serving();
      long round = rounds.get(customer) + 1;
      var chosen = instances.get((int) ((round + customer) % instances.size()));
      var product = "/products/" + (customer + 1);
      if (isAnswered(chosen, () -> changePrice(chosen, product, round))) {
        isAnswered(chosen, () -> buy(chosen, product));
      } else {
        // The change may have been committed, which only the database knows.
        awaitPrice(
            product,
            deployment.database().number("select price from product where id = ?", customer + 1));
      }
      rounds.set(customer, round);
    }
  }

  private void changePrice(Instance instance, String product, long price) {
    instance.post(product + "/price/" + price).join();
    long changed = System.nanoTime();
    awaitPrice(product, price);
    longestStaleNanos.accumulateAndGet(System.nanoTime() - changed, Math::max);
  }

  private void awaitPrice(String product, long price) {
    awaitOnAll(
        "price " + price + " of " + product,
        each -> each.get(product + "/price").equals("" + price));
    awaitOnAll(
        "label " + price + " of " + product,
        each -> each.get(product + "/label").equals("EUR " + price));
  }

  private void buy(Instance instance, String product) {
    var instances = deployment.serving();
    var id = instance.post(product + "/purchases").join();
    // Events are not stored, so those that a killed instance has not sent are lost.
    awaitOn(instances, "purchase " + id, each -> instance.wasKilled() || each.hasHeardOf(id));
  }

  private void awaitOnAll(String what, Predicate<Instance> condition) {
    awaitOn(deployment.serving(), what, condition);
  }

  private void awaitOn(List<Instance> instances, String what, Predicate<Instance> condition) {
    for (var each : instances) {
      isAnswered(
          each, () -> Await.until(what + " on " + each, () -> closed || condition.test(each)));
    }
  }

  /** Only an instance that the load balancer has withdrawn may refuse or break a connection. */
  private boolean isAnswered(Instance instance, Runnable requests) {
    try {
      requests.run();
      return true;
    } catch (CompletionException e) {
      if (e.getCause() instanceof IOException && !deployment.serving().contains(instance)) {
        return false;
      }
      throw e;
    }
  }

  @Override
  public void close() {
    closed = true;
    threads.forEach(CompletableFuture::join);
    System.out.printf(
        "Rounds of the customers: %s. The slowest change was read on all instances after %d ms.%n",
        rounds, Duration.ofNanos(longestStaleNanos.get()).toMillis());
  }
}
