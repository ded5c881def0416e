package io.memberlist.spring.internal.node.join;

import static io.memberlist.spring.internal.node.Nodes.address;
import static io.memberlist.spring.internal.node.Nodes.await;
import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.metrics.Metric;
import io.memberlist.spring.internal.node.Nodes;
import io.memberlist.spring.internal.node.Peers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** {@code memberlist.rejoin.peers-file}: known peers survive a restart. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class PeersFileTest {

  @RegisterExtension final Peers peers = new Peers();
  @TempDir private Path folder;

  private ApplicationContextRunner application() {
    return runner()
        .withPropertyValues(
            "memberlist.name=a", "memberlist.rejoin.peers-file=" + folder.resolve("peers"));
  }

  private String written() throws IOException {
    var file = folder.resolve("peers");
    return Files.exists(file) ? Files.readString(file) : "";
  }

  @Test
  void aNodeThatStartsAgainFindsTheOthersWithoutSeeds() throws IOException {
    var b = peers.start("b");
    application()
        .withPropertyValues("memberlist.join.seeds=" + address(b))
        .run(context -> await().until(() -> context.getBean(Memberlist.class).numMembers() == 2));

    assertThat(written()).isEqualTo("b/" + address(b) + "\n");

    application()
        .run(context ->
            await()
                .untilAsserted(
                    () -> assertThat(context.getBean(Memberlist.class).node("b")).isPresent()));
  }

  @Test
  void theLastToStopFindsTheOthersAgainWithoutWaitingForThem() {
    var b = peers.start("b");
    application()
        .run(context -> {
          var a = context.getBean(Memberlist.class);
          b.join(List.of(address(a)));
          await().until(() -> a.numMembers() == 2);
          b.leave(Duration.ofSeconds(10));
          await().until(() -> a.numMembers() == 1);
        });
    var port = b.config().bindPort();
    b.shutdown();
    application()
        .withPropertyValues("memberlist.join.fail-fast=true")
        .run(context -> assertThat(context.getBean(JoinBoard.class).isSearching()).isFalse());

    var again = peers.add(Memberlist.create(Nodes.config("b").bindPort(port).build()));

    application().run(context -> await().until(() -> again.node("a").isPresent()));
  }

  @Tag("long")
  @Test
  void whoSaysGoodbyeIsTakenOutWhileTheNodeRuns() {
    var b = peers.start("b");
    var c = peers.start("c");
    application()
        .withPropertyValues("memberlist.join.seeds=" + address(b) + "," + address(c))
        .run(context -> {
          await().until(() -> written().equals(line(b) + line(c)));
          b.leave(Duration.ofSeconds(10));
          await().until(() -> written().equals(line(c)));
        });
  }

  @Test
  void aContextThatStopsAndStartsFindsTheOthersWithoutSeeds() {
    application()
        .run(context -> {
          var a = context.getBean(Memberlist.class);
          peers.join("b", address(a));
          await().until(() -> a.node("b").isPresent());

          var application = (ConfigurableApplicationContext) context.getSourceApplicationContext();
          application.stop();
          application.start();

          await().until(() -> a.numMembers() == 2);
        });
  }

  @Tag("long")
  @Test
  void aStrangerAtAFormerMembersAddressIsJoinedNeitherAtTheStartNorLater() throws IOException {
    var stranger = peers.start("stranger");
    var entry = "b/" + address(stranger);
    Files.writeString(folder.resolve("peers"), entry + "\n");

    application()
        .withPropertyValues("memberlist.join.retry.max-retries=0", "memberlist.rejoin.interval=1s")
        .run(context -> {
          var board = context.getBean(JoinBoard.class);
          await().until(() -> board.status().attempts() == 1);
          await().until(() -> stranger.statistics().get(Metric.TCP_ACCEPT) >= 3);

          assertThat(board.status().failures()).containsOnlyKeys(entry);
          assertThat(stranger.allNodes()).hasSize(1);
        });
  }

  private static String line(Memberlist node) {
    return node.config().name() + "/" + address(node) + "\n";
  }

  @Test
  void aFileThatCannotBeReadIsAWarning(CapturedOutput output) {
    runner()
        .withPropertyValues("memberlist.rejoin.peers-file=" + folder)
        .run(context -> assertThat(context).hasNotFailed());

    assertThat(output).contains(folder + " cannot be read");
  }
}
