package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Delegate;
import io.memberlist.EventDelegate;
import io.memberlist.Node;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.internal.guard.Guard;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's threads take nothing from the caller that starts the node, or first needs a worker. */
@Tag("sockets")
class WorkerCreationTest {

  private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

  @RegisterExtension final Nodes nodes = new Nodes();

  @AfterEach
  void clear() {
    TENANT.remove();
  }

  @ParameterizedTest(name = "after {0} failures of the factory")
  @ValueSource(ints = {0, 2})
  void anOwnFactoryPassesNothingOn(int failures) {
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

    assertThat(seen).succeedsWithin(Nodes.PATIENCE).isNull();
  }

  @ParameterizedTest(name = "own factory: {0}")
  @ValueSource(booleans = {false, true})
  void callbacksHaveNoTenantAndTheLoaderOfTheNodesCreation(boolean ownFactory) {
    var application = new URLClassLoader(new URL[0]);
    var request = new URLClassLoader(new URL[0]);
    var seen = new ConcurrentHashMap<String, Boolean>();
    Consumer<String> note =
        callback ->
            seen.merge(
                callback,
                TENANT.get() == null
                    && Thread.currentThread().getContextClassLoader() == application,
                Boolean::logicalAnd);
    var config =
        Nodes.config("a")
            .streamThreads(ownFactory ? Thread::new : null)
            .alive(peer -> note.accept("alive"))
            .merge(peers -> note.accept("merge"))
            .events(
                new EventDelegate() {
                  @Override
                  public void notifyJoin(Node node) {
                    note.accept("event");
                  }
                })
            .delegate(
                new Delegate() {
                  @Override
                  public void notifyMsg(byte[] message) {
                    note.accept("message");
                  }
                });
    var a = Guard.withClassLoader(application, () -> nodes.add(config.build()));
    var b = nodes.start("b");

    TENANT.set("acme");
    Guard.withClassLoader(
        request,
        () -> {
          a.start();
          a.channel("c", ChannelHandler.NONE).execute(() -> note.accept("task"));
          return a.join(List.of(Nodes.seed(b)));
        });
    b.sendReliable(a.localNode(), new byte[1]);

    Nodes.eventually(() -> seen.size() == 5);
    assertThat(seen).doesNotContainValue(false);
  }
}
