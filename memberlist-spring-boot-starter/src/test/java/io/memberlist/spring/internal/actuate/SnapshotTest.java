package io.memberlist.spring.internal.actuate;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.AliveDelegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.MemberlistProperties;
import io.memberlist.spring.internal.node.join.JoinBoard;
import io.memberlist.spring.test.Peers;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** A health check reads a snapshot: it neither waits nor asks the network. */
@Tag("sockets")
class SnapshotTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistHealthContributorAutoConfiguration.class,
                  MemberlistBoot3AutoConfiguration.class))
          .withPropertyValues(
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.leave.propagation-delay=0");

  /** Keeps the protocol thread when it hears of the peer. */
  static class Busy implements AliveDelegate {
    final CountDownLatch busy = new CountDownLatch(1);
    final CountDownLatch free = new CountDownLatch(1);

    @Override
    public void notifyAlive(Node peer) {
      if (peer.name().equals("peer")) {
        busy.countDown();
        try {
          free.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }

  @Test
  void aCheckDoesNotWaitForTheProtocol() {
    runner
        .withBean(Busy.class)
        .run(context -> {
          var delegate = context.getBean(Busy.class);
          var seed = context.getBean(Memberlist.class).localNode().addressText();
          var indicator = context.getBean(HealthIndicator.class);
          try (var peers = new Peers()) {
            var joining = CompletableFuture.runAsync(() -> peers.join("peer", seed));
            try {
              assertThat(delegate.busy.await(30, SECONDS)).isTrue();

              var health = CompletableFuture.supplyAsync(indicator::health).get(30, SECONDS);

              assertThat(health.getStatus()).isEqualTo(Status.UP);
              assertThat(health.getDetails()).containsEntry("members", 1);
            } finally {
              delegate.free.countDown();
              joining.join();
            }
          }
        });
  }

  @Test
  void aCheckReadsSnapshotsAndSendsNothing() {
    runner.run(context -> {
      var node = context.getBean(Memberlist.class);
      var asked = new HashSet<String>();
      var recording =
          (Memberlist)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(),
                  new Class<?>[] {Memberlist.class},
                  (proxy, method, arguments) -> {
                    asked.add(method.getName());
                    return method.invoke(node, arguments);
                  });
      var settings = new MemberlistProperties.Health();
      settings.setSettleTime(Duration.ofHours(1)); // looks at all nodes
      var indicator =
          new NodeHealth(
              recording,
              settings,
              false,
              context.getBean(JoinBoard.class),
              List::of,
              InstantSource.system());

      assertThat(indicator.get().status()).isEqualTo("OUT_OF_SERVICE");

      assertThat(asked)
          .isSubsetOf(
              Set.of(
                  "status",
                  "config",
                  "members",
                  "allNodes",
                  "missing",
                  "problems",
                  "node",
                  "healthScore"));
    });
  }
}
