package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("sockets")
class StreamThreadsTest {

  private final List<Thread> created = new CopyOnWriteArrayList<>();
  private final StreamThreads workers =
      new StreamThreads("a", this::create, _ -> {}, Duration.ofNanos(1));

  private Thread create(Runnable body) {
    var thread = new Thread(body);
    created.add(thread);
    return thread;
  }

  @AfterEach
  void close() {
    workers.close(Duration.ofSeconds(20));
  }

  private long count(Thread.State state) {
    return created.stream().filter(thread -> thread.getState() == state).count();
  }

  @Test
  void theWorkersOfABurstEndExceptForAFewThatServeTheNextTask() {
    int burst = 20;
    var release = new CompletableFuture<>();
    for (int i = 0; i < burst; i++) {
      workers.execute(release::join);
    }
    release.complete(null);
    Nodes.eventually(() ->
        count(Thread.State.TERMINATED) == burst - StreamThreads.RESERVE
            && count(Thread.State.TIMED_WAITING) == StreamThreads.RESERVE);

    var done = new CompletableFuture<>();
    workers.execute(() -> done.complete(null));
    done.join();

    assertThat(created).hasSize(burst);
  }
}
