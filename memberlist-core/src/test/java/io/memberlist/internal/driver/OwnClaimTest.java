package io.memberlist.internal.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Config;
import io.memberlist.Memberlist;
import io.memberlist.internal.node.DefaultMemberlist;
import io.memberlist.internal.node.Session;
import io.memberlist.internal.wire.Alive;
import io.memberlist.internal.wire.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A node that listens on all networks hears its own name from another address of its machine. */
class OwnClaimTest {

  private final List<Session> sessions = new ArrayList<>();
  private final List<Integer> claimingPorts = new CopyOnWriteArrayList<>();

  @Test
  void onlyAClaimFromAnotherPortIsAConflict() {
    var config =
        Config.lan()
            .name("me")
            .bindAddr("0.0.0.0")
            .bindPort(0)
            .advertiseAddr("127.0.0.2")
            .conflict((existing, other) -> claimingPorts.add(other.port()))
            .build();
    try (Memberlist node =
        new DefaultMemberlist(
            config,
            (configured, measurements, onFailure) -> {
              sessions.add(ThreadedSession.open(configured, measurements, onFailure));
              return sessions.get(0);
            })) {
      node.start();
      int port = node.config().bindPort();

      hearsClaimFrom(port);
      hearsClaimFrom(port - 1);
      node.shutdown();

      assertThat(claimingPorts).containsExactly(port - 1);
    }
  }

  private void hearsClaimFrom(int port) {
    var address = new NodeAddress(new byte[] {127, 0, 0, 1}, port);
    var claim = new Alive(1, "me", address, null, new byte[] {1, 5, 2, 0, 0, 0});
    sessions
        .get(0)
        .localNode()
        .runner()
        .call((protocol, now) -> {
          protocol.onMessage(claim, address, now, now);
          return true;
        })
        .join();
  }
}
