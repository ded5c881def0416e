package io.memberlist.cluster.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.memberlist.Config;
import io.memberlist.EventDelegate;
import io.memberlist.Memberlist;
import io.memberlist.cluster.request.Answer.Missing;
import io.memberlist.cluster.request.Answer.Value;
import io.memberlist.transport.NetTransport;
import io.memberlist.transport.PacketListener;
import io.memberlist.transport.Transport;
import io.memberlist.transport.TransportFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests of a node that has a fatal error, which a simulated node cannot have. */
@Tag("sockets")
class FailedNodeTest {

  private static final RequestType<String, String> ECHO =
      new RequestType<>("echo", Codec.TEXT, Codec.TEXT);
  private static final RequestType<String, String> HOLD =
      new RequestType<>("hold", Codec.TEXT, Codec.TEXT);

  private final CompletableFuture<PacketListener> packets = new CompletableFuture<>();
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();

  @Test
  void aFatalErrorEndsTheOpenRequestsAndARestartAllowsNewOnes() {
    var config =
        Config.local()
            .name("own")
            .bindAddr("127.0.0.1")
            .bindPort(0)
            .transportFactory(watchedTransport())
            .events(
                new EventDelegate() {
                  @Override
                  public void notifyFailure(Throwable cause) {
                    failure.complete(cause);
                  }
                });
    try (var node = Memberlist.create(config.build());
        var requests = Requests.open(node)) {
      requests.handle(ECHO, (asker, text) -> text);
      requests.handleAsync(HOLD, (asker, text) -> new CompletableFuture<>());
      var open = requests.ask(List.of("own"), HOLD, "", RequestLimits.MAX_TIMEOUT);

      packets.join().onFailure(new OutOfMemoryError("Java heap space"));
      failure.join();

      assertThat(open)
          .isCompletedWithValue(
              new Answers<>(List.of(new Missing<>("own", Missing.Cause.STOPPED))));
      assertThatIllegalStateException().isThrownBy(() -> requests.ask("own", ECHO, ""));
      node.start();
      assertThat(requests.ask(List.of("own"), ECHO, "hi", RequestLimits.MAX_TIMEOUT).join().all())
          .containsExactly(new Value<>("own", "hi"));
    }
  }

  /** Returns real sockets, whose listener the test gets. */
  private TransportFactory watchedTransport() {
    return context -> {
      var target = NetTransport.factory().create(context);
      return (Transport)
          Proxy.newProxyInstance(
              Transport.class.getClassLoader(),
              new Class<?>[] {Transport.class},
              (proxy, method, arguments) -> {
                if (method.getName().equals("start")) {
                  packets.complete((PacketListener) arguments[0]);
                }
                try {
                  return method.invoke(target, arguments);
                } catch (InvocationTargetException e) {
                  throw e.getTargetException();
                }
              });
    };
  }
}
