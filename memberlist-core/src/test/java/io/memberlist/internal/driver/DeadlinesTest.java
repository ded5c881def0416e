package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DeadlinesTest {

  @Test
  void theWatcherHearsOfAnErrorThatTheExecutorWouldSwallow() {
    var heard = new CompletableFuture<Error>();
    var deadlines = new Deadlines("a", heard::complete);
    var error = new OutOfMemoryError();
    try {
      var unused =
          deadlines.scheduleAt(
              System.nanoTime(),
              () -> {
                throw error;
              });

      assertThat(heard).succeedsWithin(Nodes.PATIENCE).isSameAs(error);
    } finally {
      deadlines.close();
    }
  }
}
