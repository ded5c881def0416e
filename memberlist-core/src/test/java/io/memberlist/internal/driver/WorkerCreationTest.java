package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.ChannelHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A caller needs the first worker of a node. */
class WorkerCreationTest {

  private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

  @RegisterExtension final Nodes nodes = new Nodes();

  @AfterEach
  void clear() {
    TENANT.remove();
  }

  @ParameterizedTest(name = "after {0} failures of the factory")
  @ValueSource(ints = {0, 2})
  void itHasTheValuesFromTheStartOfTheNode(int failures) {
    var attempts = new AtomicInteger();
    ThreadFactory factory =
        body -> {
          if (attempts.getAndIncrement() < failures) {
            throw new IllegalStateException("no thread now");
          }
          return new Thread(body);
        };
    TENANT.set("startup");
    var node = nodes.start("a", c -> c.streamThreads(factory));
    var seen = new CompletableFuture<String>();

    TENANT.set("acme");
    node.channel("c", ChannelHandler.NONE).execute(() -> seen.complete(TENANT.get()));

    assertThat(seen).succeedsWithin(Nodes.PATIENCE).isEqualTo("startup");
  }
}
