package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Delegate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A servlet container takes a thread with its class loader for one that a request has leaked. */
@Tag("sockets")
class ContextClassLoaderTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  @Test
  void threadsHaveTheLoaderOfTheNodesCreationWhoeverRestartsIt() {
    var own = Thread.currentThread().getContextClassLoader();
    var foreign = new ClassLoader(own) {};
    var other = nodes.start("other");
    var node = nodes.start("restarted", c -> c.delegate(new Delegate() {}));
    node.shutdown();

    var afterwards =
        Nodes.inBackground(() -> {
          Thread.currentThread().setContextClassLoader(foreign);
          node.start();
          node.join(List.of(Nodes.seed(other)));
          return Thread.currentThread().getContextClassLoader();
        });

    assertThat(afterwards.join()).isSameAs(foreign);
    assertThat(Thread.getAllStackTraces().keySet())
        .filteredOn(thread -> thread.getName().startsWith("memberlist-restarted-"))
        .isNotEmpty()
        .allMatch(thread -> thread.getContextClassLoader() == own);
  }
}
