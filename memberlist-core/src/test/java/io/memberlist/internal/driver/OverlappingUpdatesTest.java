package io.memberlist.internal.driver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Delegate;
import io.memberlist.Memberlist;
import io.memberlist.Node;
import io.memberlist.VetoException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Other calls overtake a call of {@code updateNode} that has already read its metadata. */
@Tag("sockets")
class OverlappingUpdatesTest {

  @RegisterExtension final Nodes nodes = new Nodes();

  private final AtomicReference<Runnable> afterNextRead = new AtomicReference<>();
  private volatile String meta = "initial";
  private Memberlist node;
  private Memberlist peer;

  @BeforeEach
  void start() {
    var delegate =
        new Delegate() {
          @Override
          public byte[] nodeMeta(int limit) {
            var read = meta.getBytes(UTF_8);
            var others = afterNextRead.getAndSet(null);
            if (others != null) {
              CompletableFuture.runAsync(others).join();
            }
            return read;
          }
        };
    node = nodes.start("a", c -> c.delegate(delegate).alive(OverlappingUpdatesTest::check));
    peer = nodes.start("b");
    node.join(List.of(Nodes.seed(peer)));
  }

  @Test
  void theNewerMetadataStay() {
    afterNextRead.set(() -> update("newer"));

    update("older");

    assertAnnounced("newer");
  }

  @Test
  void aRefusedUpdateDoesNotDisplaceTheOlderOne() {
    afterNextRead.set(
        () -> assertThatThrownBy(() -> update("refused")).isInstanceOf(VetoException.class));

    update("older");

    assertAnnounced("older");
  }

  @Test
  void theMetadataOfALaterJoinStay() {
    afterNextRead.set(() -> {
      update("newer");
      node.leave(Duration.ZERO);
      meta = "newest";
      node.join(List.of(Nodes.seed(peer)));
    });

    update("older");

    assertAnnounced("newest");
  }

  private void update(String value) {
    meta = value;
    node.updateNode(Duration.ZERO);
  }

  private void assertAnnounced(String expected) {
    assertThat(metaOf(node.localNode())).isEqualTo(expected);
    Nodes.eventually(() -> peer.node("a").filter(a -> metaOf(a).equals(expected)).isPresent());
  }

  private static void check(Node member) {
    if (metaOf(member).equals("refused")) {
      throw new VetoException("not allowed");
    }
  }

  private static String metaOf(Node member) {
    return new String(member.meta(), UTF_8);
  }
}
