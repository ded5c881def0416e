package io.memberlist.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.Config;
import io.memberlist.EventDelegate;
import io.memberlist.JoinResult;
import io.memberlist.Memberlist;
import io.memberlist.NoSeedReachableException;
import io.memberlist.Node;
import io.memberlist.NodeState;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("sockets")
class PeersFileTest {

  @TempDir private Path folder;

  private static Node node(String name, int port, NodeState state) {
    byte[] ip = {10, 0, 0, 1};
    return new Node(name, ip, port, new byte[0], state, 1, Instant.EPOCH, Node.Versions.NONE, null);
  }

  private static Memberlist start(String name) {
    return Memberlist.create(Config.lan().name(name).bindAddr("127.0.0.1").bindPort(0).build());
  }

  private PeersFile containing(String text) throws IOException {
    return PeersFile.open(Files.writeString(folder.resolve("peers"), text));
  }

  @Test
  void theFileListsOtherMembersUntilTheyLeaveOrArePruned() {
    var file = folder.resolve("new/peers");
    try (var peers = PeersFile.open(file)) {
      for (var name : List.of("me", "failed", "left", "moved", "pruned", "10.6.6.6\nforged")) {
        peers.notifyJoin(node(name, 1, NodeState.ALIVE));
      }
      peers.notifyLeave(node("failed", 1, NodeState.DEAD));
      peers.notifyLeave(node("left", 1, NodeState.LEFT));
      peers.notifyUpdate(node("moved", 2, NodeState.ALIVE));
      peers.notifyReap(node("pruned", 1, NodeState.DEAD));
    }

    assertThat(PeersFile.open(file).formerMembers())
        .containsExactly("failed/10.0.0.1:1", "moved/10.0.0.1:2");
  }

  @Test
  void aNodeThatRestartsInItsProcessLooksForTheMembersItKnewLast() throws IOException {
    try (var peers = containing("old/10.0.0.9:1\n")) {
      peers.notifyJoin(node("me", 1, NodeState.ALIVE));
      peers.notifyJoin(node("b", 2, NodeState.ALIVE));
      assertThat(peers.formerMembers()).containsExactly("old/10.0.0.9:1");

      peers.notifyJoin(node("me", 1, NodeState.ALIVE));

      assertThat(peers.formerMembers()).containsExactly("b/10.0.0.1:2");
    }
  }

  @Test
  void aNodeThatHasLeftKnowsWhomToJoinBeforeItHearsOfItsNextStart() throws IOException {
    try (var peers = containing("")) {
      peers.notifyJoin(node("me", 1, NodeState.ALIVE));
      peers.notifyJoin(node("b", 2, NodeState.ALIVE));

      peers.notifyLeave(node("me", 1, NodeState.LEFT));

      assertThat(peers.formerMembers()).containsExactly("b/10.0.0.1:2");
    }
  }

  @Test
  void aFormerMemberIsJoinedAndAStrangerAtItsAddressIsNot() throws IOException {
    try (var a = start("a");
        var other = start("other")) {
      var address = other.localNode().addressText();

      var reused = containing("b/" + address).withSeeds(List.of());
      assertThatThrownBy(() -> a.join(reused)).isInstanceOf(NoSeedReachableException.class);
      assertThat(other.allNodes()).hasSize(1);

      var peers = containing("other/" + address);
      try (var join = RetryingJoin.builder(a, () -> peers.withSeeds(List.of())).start()) {
        join.await();
      }
      assertThat(a.node("other")).isPresent();
    }
  }

  /** Leaves the files of a node that has seen the member leave. */
  private Path afterLeaveOf(Node member) {
    var file = folder.resolve("peers");
    try (var peers = PeersFile.open(file)) {
      peers.notifyJoin(node("me", 1, NodeState.ALIVE));
      peers.notifyJoin(member);
      var left =
          new Node(
              member.name(),
              member.addressBytes(),
              member.port(),
              new byte[0],
              NodeState.LEFT,
              1,
              Instant.EPOCH,
              Node.Versions.NONE,
              null);
      peers.notifyLeave(left);
      peers.notifyReap(left);
    }
    return file;
  }

  @Test
  void aMemberThatLeftLastIsJoinedButIsNoFormerMember() {
    try (var a = start("a");
        var b = start("b")) {
      var file = afterLeaveOf(b.localNode());
      var peers = PeersFile.open(file);
      assertThat(file).content().isBlank();
      assertThat(peers.formerMembers()).isEmpty();

      a.join(peers.withSeeds(List.of()));

      await().atMost(Duration.ofMinutes(1)).until(() -> a.node("b").isPresent());
    }
  }

  @Test
  void aMemberThatLeftAndIsStillGoneKeepsNoNodeFromBeingTheFirst() {
    Node gone;
    try (var b = start("b")) {
      gone = b.localNode();
    }
    var peers = PeersFile.open(afterLeaveOf(gone));
    try (var a = start("a")) {
      var seeds = peers.withSeeds(List.of(a.localNode().addressText()));

      assertThat(a.join(seeds).failures()).isEmpty();
      try (var join = RetryingJoin.builder(a, () -> seeds).maxRetries(0).start()) {
        join.await();
      }
    }
  }

  @Test
  void membersThatLeftAreForgottenWhenAnotherJoinsOrTheFileIsDeleted() throws IOException {
    var file = afterLeaveOf(node("b", 2, NodeState.ALIVE));
    try (var peers = PeersFile.open(file)) {
      peers.notifyJoin(node("me", 1, NodeState.ALIVE));
      assertThat(peers.withSeeds(List.of())).hasSize(1);
      peers.notifyJoin(node("c", 3, NodeState.ALIVE));
    }
    assertThat(PeersFile.open(file).withSeeds(List.of()))
        .singleElement()
        .asString()
        .startsWith("c/");

    Files.delete(afterLeaveOf(node("b", 2, NodeState.ALIVE)));

    assertThat(PeersFile.open(file).withSeeds(List.of())).isEmpty();
  }

  @Test
  void seedsAndLinesWithoutANameAreNotChecked() throws IOException {
    var peers = containing("b/10.0.0.2:1\n10.0.0.3:1\ntcp://10.0.0.4:1\n");

    assertThat(peers.withSeeds(List.of("b/10.0.0.2:1")))
        .containsExactly("b/10.0.0.2:1", "10.0.0.3:1", "tcp://10.0.0.4:1");
  }

  @Test
  void aFileThatCannotBeUsedDoesNotStopTheNode() {
    try (var peers = PeersFile.open(folder)) {
      peers.notifyJoin(node("me", 1, NodeState.ALIVE));
      peers.notifyJoin(node("b", 2, NodeState.ALIVE));

      assertThat(peers.formerMembers()).isEmpty();
    }
  }

  @Test
  void everyEventReachesTheApplicationsDelegate() throws ReflectiveOperationException {
    var received = new ArrayList<Method>();
    var next =
        Proxy.newProxyInstance(
            EventDelegate.class.getClassLoader(),
            new Class<?>[] {EventDelegate.class},
            (proxy, method, arguments) -> received.add(method));
    Map<Class<?>, Object> samples =
        Map.of(
            Node.class,
            node("me", 1, NodeState.ALIVE),
            List.class,
            List.of(),
            JoinResult.class,
            new JoinResult(0, 0, List.of()),
            Throwable.class,
            new Error());

    try (var peers = PeersFile.open(folder.resolve("peers"), (EventDelegate) next)) {
      for (var method : EventDelegate.class.getMethods()) {
        method.invoke(peers, Arrays.stream(method.getParameterTypes()).map(samples::get).toArray());
      }
    }

    assertThat(received).containsExactlyInAnyOrder(EventDelegate.class.getMethods());
  }

  /** After a shortage of threads, the common pool can be left without a worker. */
  @Test
  void theFileIsWrittenWhileTheCommonPoolRunsNothing() {
    int workers = ForkJoinPool.getCommonPoolParallelism();
    var busy = new CountDownLatch(workers);
    var end = new Semaphore(0);
    var file = folder.resolve("peers");
    try (var peers = PeersFile.open(file)) {
      for (int i = 0; i < workers; i++) {
        ForkJoinPool.commonPool()
            .execute(() -> {
              busy.countDown();
              end.acquireUninterruptibly();
            });
      }
      await().atMost(Duration.ofMinutes(1)).until(() -> busy.getCount() == 0);

      peers.notifyJoin(node("me", 1, NodeState.ALIVE));
      peers.notifyJoin(node("b", 2, NodeState.ALIVE));

      await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(file).exists());
    } finally {
      end.release(workers);
    }
  }
}
