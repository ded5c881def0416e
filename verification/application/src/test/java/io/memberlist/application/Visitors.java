package io.memberlist.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The load on WebSocket and requests, with one visitor on each instance. In each round one of them
 * says a new word in the chat, which all must get once, and starts a survey, which the instances of
 * all must answer.
 */
final class Visitors implements AutoCloseable {

  /**
   * Keeps visitors from arriving or leaving within a round. Being fair, it lets them in between.
   */
  private final Lock turn = new ReentrantLock(true);

  private final Map<Instance, ChatClient> clients = new LinkedHashMap<>();
  private final AtomicLong rounds = new AtomicLong();
  private final CompletableFuture<Void> thread;
  private volatile boolean closed;

  Visitors(List<Instance> instances) {
    instances.forEach(this::arriveAt);
    thread = CompletableFuture.runAsync(this::run, task -> new Thread(task).start());
  }

  void arriveAt(Instance instance) {
    inTurn(() -> clients.put(instance, new ChatClient(instance, "guest")));
  }

  void leave(Instance instance) {
    inTurn(() -> clients.remove(instance).disconnect());
  }

  /** Waits until each visitor has had another round. Call it from the thread that moves them. */
  void awaitRounds() {
    long target = rounds.get() + 1 + clients.size();
    Await.until("more rounds of the visitors", () -> thread.isDone() || rounds.get() >= target);
    assertThat(thread).isNotCompletedExceptionally();
  }

  private void run() {
    while (!closed) {
      inTurn(() -> play(rounds.get()));
      rounds.incrementAndGet();
    }
  }

  private void play(long round) {
    var instances = List.copyOf(clients.keySet());
    var chosen = instances.get((int) (round % instances.size()));
    var word = inLetters(round);

    clients.get(chosen).say(word);
    for (var client : clients.values()) {
      assertThat(client.takeUpTo(word)).as("%s", client).containsExactly(word);
    }
    assertThat(chosen.post("/surveys/" + round).join().split(" "))
        .as("the replies to %s", chosen)
        .containsAll(instances.stream().map(Instance::name).toList());
  }

  /** The chat's moderator masks digits. */
  private static String inLetters(long number) {
    var letters = new StringBuilder();
    Long.toString(number).chars().forEach(digit -> letters.append((char) (digit - '0' + 'a')));
    return letters.toString();
  }

  private void inTurn(Runnable action) {
    turn.lock();
    try {
      action.run();
    } finally {
      turn.unlock();
    }
  }

  @Override
  public void close() {
    closed = true;
    thread.join();
    clients.values().forEach(ChatClient::disconnect);
    System.out.printf("Rounds of the visitors: %s.%n", rounds);
  }
}
