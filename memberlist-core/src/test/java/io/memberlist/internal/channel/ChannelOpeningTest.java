package io.memberlist.internal.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Memberlist;
import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.NodeWatcher;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A channel whose handler is created from it, on a node that is already running. */
class ChannelOpeningTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");

  /** Like an application's wrapper of a node, it knows only {@code channel(name, handler)}. */
  private final Memberlist node =
      (Memberlist)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Memberlist.class},
              (proxy, method, arguments) ->
                  b.channels.open((String) arguments[0], (ChannelHandler) arguments[1]));

  private final List<String> calls = new ArrayList<>();

  @Test
  void whatArrivesWhileTheHandlerIsCreatedFollowsTheStartOfItsWatcherInOrder() {
    var sending = a.channels.open("prices", ChannelHandler.NONE);
    b.withoutWorkers = true;
    Channel.<ChannelHandler>open(
        node,
        "prices",
        channel -> {
          sending.send(new byte[] {1});
          sending.send(new byte[] {2});
          network.runSeconds(1);
          channel.watch(
              new NodeWatcher() {
                @Override
                public void started() {
                  calls.add("started");
                  sending.send(new byte[] {3});
                }
              });
          return (sender, message) -> calls.add("message " + message[0]);
        });
    b.withoutWorkers = false;
    network.runSeconds(3);

    assertThat(calls).containsExactly("started", "message 1", "message 2", "message 3");
  }

  @Test
  void theNameIsFreeAgainIfTheHandlerCannotBeCreated() {
    var failure = new IllegalArgumentException("no handler");

    assertThatThrownBy(() ->
            Channel.open(
                node,
                "prices",
                channel -> {
                  throw failure;
                }))
        .isSameAs(failure);
    assertThat(node.channel("prices", ChannelHandler.NONE).isRunning()).isTrue();
  }
}
