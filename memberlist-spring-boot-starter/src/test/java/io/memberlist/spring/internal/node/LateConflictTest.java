package io.memberlist.spring.internal.node;

import static io.memberlist.spring.internal.node.Nodes.address;
import static io.memberlist.spring.internal.node.Nodes.await;
import static io.memberlist.spring.internal.node.Nodes.runner;
import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.Memberlist;
import io.memberlist.NameTakenException;
import io.memberlist.PingDelegate;
import io.memberlist.spring.autoconfigure.MemberlistConfigCustomizer;
import io.memberlist.spring.event.MemberlistFailedEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The holder of an instance's default name is too slow to answer while that instance joins. */
@Tag("sockets")
class LateConflictTest {

  @RegisterExtension private final Peers peers = new Peers();
  private final EventRecorder recorder = new EventRecorder();

  @Tag("long")
  @Test
  void theNodeRestartsAndIsListedUnderAnotherName() {
    var joined = new CompletableFuture<byte[]>();
    var slow =
        new PingDelegate() {
          @Override
          public byte[] ackPayload() {
            return joined.join();
          }
        };
    var seed =
        peers.add(Memberlist.create(Nodes.config("seed").probeInterval(Duration.ZERO).build()));
    var holder = peers.add(Memberlist.create(Nodes.config("host").ping(slow).build()));
    holder.join(List.of(address(seed)));
    await().until(() -> seed.numMembers() == 2);

    runner()
        .withPropertyValues("memberlist.join.seeds=" + address(seed))
        .withBean(MemberlistConfigCustomizer.class, () -> config -> config.nameUnlessTaken("host"))
        .withBean(EventRecorder.class, () -> recorder)
        .run(context -> {
          var node = context.getBean(Memberlist.class);
          await().until(() -> node.numMembers() == 2);
          joined.complete(new byte[0]);

          await().until(() -> seed.numMembers() == 3);

          assertThat(node.config().name()).startsWith("host-");
          assertThat(recorder.of(MemberlistFailedEvent.class))
              .singleElement()
              .matches(event -> event.getCause() instanceof NameTakenException);
        });
  }
}
