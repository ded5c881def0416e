package io.memberlist.spring.internal.events;

import static io.memberlist.spring.internal.events.EventMember.note;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.Tags;
import io.memberlist.channel.Channel;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.events.EventMember.Note;
import io.memberlist.spring.internal.instances.ServiceTags;
import io.memberlist.spring.test.Peers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** What the starter adds to the promise of a channel, between real nodes. */
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class EventDeliveryTest {

  private final Peers peers = new Peers();
  private final List<Memberlist> nodes = new ArrayList<>();

  @AfterEach
  void end() {
    peers.close();
  }

  private Memberlist node(String name, String application) {
    var meta = Tags.encode(Map.of(ServiceTags.APP, application));
    return peers.start(name, config -> config.delegate(Peers.metadata(meta)));
  }

  private void join(Memberlist node) {
    nodes.forEach(other -> node.join(List.of(other.localNode().addressText())));
    nodes.add(node);
    await().until(() -> nodes.stream().allMatch(each -> each.numMembers() == nodes.size()));
  }

  private EventMember member(String name, String application) {
    var member = new EventMember(node(name, application));
    join(member.node);
    return member;
  }

  private static void awaitHeard(EventMember member, Object... expected) {
    await().until(() -> member.heard().contains(expected[expected.length - 1]));
    assertThat(member.heard()).isEqualTo(List.of(expected));
  }

  @Test
  void allListenersSeeConcurrentPublishersInOneOrderWhateverTheSize() {
    var a = member("a", "orders");
    var b = member("b", "orders");

    IntStream.range(0, 3000)
        .parallel()
        .forEach(i -> a.events.publish(new Note(i, "x".repeat(i % 10 == 0 ? 3000 : 10))));

    await().until(() -> a.heard().size() >= 3000 && b.heard().size() >= 3000);
    assertThat(b.heard()).isEqualTo(a.heard()).doesNotHaveDuplicates();
  }

  @Tag("long")
  @Test
  void aBurstOf100000WaitsForListenersThatAreBusy() {
    var a = member("a", "orders");
    var b = member("b", "orders");
    var free = new CompletableFuture<Void>();
    a.listener = note -> free.join();
    b.listener = a.listener;

    IntStream.range(0, 100_000).forEach(i -> a.events.publish(new Note(i, "x".repeat(100))));
    free.complete(null);

    var all = IntStream.range(0, 100_000).boxed().toArray();
    awaitHeard(a, all);
    awaitHeard(b, all);
  }

  @Test
  void aTargetIsTheOnlyReceiver() {
    var a = member("a", "orders");
    var b = member("b", "orders");
    var c = member("c", "billing");

    a.events.to("Orders").publish(note(1));
    a.events.to("billing").publish(note(2));
    a.events.to(b.node.localNode()).publish(note(3));
    a.events.to(a.node.localNode()).publish(note(4));
    a.events.publish(note(5));

    awaitHeard(a, 1, 4, 5);
    awaitHeard(b, 1, 3, 5);
    awaitHeard(c, 2, 5);
  }

  @Test
  void aTargetThatCannotHearIsNamed(CapturedOutput output) {
    var a = member("a", "orders");
    join(node("deaf", "billing"));

    a.events.to("odrers").publish(note(1));
    a.events.to("billing").publish(note(2));

    await().until(() -> output.getAll().contains("Member deaf did not get cluster event 'note'"));
    assertThat(a.count(Outcome.UNSENT)).isEqualTo(2);
    assertThat(output).contains("'note' is addressed to application 'odrers', which no member");
    assertThatThrownBy(() -> a.events.to(" ")).hasMessageContaining("must not be blank");
  }

  @Test
  void aTargetThatHasLeftIsNamed(CapturedOutput output) {
    var a = member("a", "orders");
    var b = member("b", "billing");
    var toB = a.events.to(b.node.localNode());
    toB.publish(note(0));
    a.events.to("billing").publish(note(1));
    awaitHeard(b, 0, 1);
    b.node.leave(Duration.ofSeconds(5));
    b.node.shutdown();
    await().until(() -> a.node.numMembers() == 1);

    toB.publish(note(2));

    assertThat(a.count(Outcome.UNSENT)).isOne();
    assertThat(output).contains("Cluster event 'note' is addressed to b, which is not a member");

    a.events.to("billing").publish(note(3));

    assertThat(a.count(Outcome.UNSENT)).isEqualTo(2);
    assertThat(output).contains("'note' is addressed to application 'billing', which no member");
  }

  @Test
  void aListenerThatFallsFarBehindItsOwnEventsIsTold(CapturedOutput output) {
    var a = member("a", "orders");
    var free = new CompletableFuture<Void>();
    a.listener = note -> free.join();
    a.events.publish(note(0));
    awaitHeard(a, 0);
    var large = "x".repeat(12 << 20);

    IntStream.rangeClosed(1, 3).forEach(i -> a.events.publish(new Note(i, large)));
    free.complete(null);

    awaitHeard(a, 0, "a DROPPED", 2, 3);
    assertThat(a.count(Outcome.DROPPED)).isOne();
    assertThat(a.count(Outcome.MISSED)).isOne();
    assertThat(output).contains("The listeners of a are 32 MiB behind");
    assertThatThrownBy(() -> a.events.publish(new Note(4, "x".repeat(Channel.MAX_MESSAGE_BYTES))))
        .hasMessageContaining("at most 20971520 are allowed");
  }

  @Test
  void aNodeThatHasLeftDeliversWhatItPublishesUntilItStops() {
    var a = member("a", "orders");
    var b = member("b", "orders");
    a.node.leave(Duration.ofSeconds(30));

    IntStream.range(0, 2000).forEach(i -> a.events.publish(note(i)));
    a.node.shutdown();

    var all = IntStream.range(0, 2000).boxed().toArray();
    awaitHeard(a, all);
    await().until(() -> b.heard().contains(1999));
    // If the JVM pauses during the shutdown, b may also be told of a possible gap.
    assertThat(b.heard()).filteredOn(Integer.class::isInstance).containsExactly(all);
    assertThatThrownBy(() -> a.events.publish(note(0))).hasMessageContaining("not running");
  }

  @Test
  void aRestartIsAGap() {
    var a = member("a", "orders");
    var b = member("b", "orders");
    a.events.publish(note(1));
    awaitHeard(b, 1);

    b.node.shutdown();
    b.node.start();

    awaitHeard(b, 1, "b RESTARTED");
  }

  @Test
  void malformedMessagesAreCountedAndDoNotStopTheRest() {
    var a = member("a", "orders");
    var stranger = node("stranger", "orders");
    var channel = stranger.channel(EventChannel.NAME, (sender, message) -> {});
    join(stranger);
    var whole =
        new EventMessage(new UUID(1, 2), 0, "", "note", "record", new byte[] {-128}, false)
            .encode();

    for (int length = 0; length <= whole.length; length++) {
      channel.send(Arrays.copyOf(whole, length));
    }

    await().until(() -> a.heard().contains(0));
    assertThat(a.heard()).startsWith("stranger DROPPED").containsOnly("stranger DROPPED", 0);
    assertThat(a.count(Outcome.INVALID)).isEqualTo(whole.length);
  }

  @Test
  void whatAListenerLeavesBehindDoesNotHitTheNextEvent() {
    var a = member("a", "orders");
    var free = new CompletableFuture<Void>();
    var interrupted = new CopyOnWriteArrayList<Boolean>();
    a.listener =
        note -> {
          free.join();
          interrupted.add(Thread.currentThread().isInterrupted());
          Thread.currentThread().interrupt();
          throw new AssertionError("thrown by the test");
        };

    IntStream.range(0, 3).forEach(i -> a.events.publish(note(i)));
    free.complete(null);

    await().until(() -> interrupted.size() == 3);
    assertThat(interrupted).containsOnly(false);
  }

  /** The threads of the common pool do not see the classes of an executable jar. */
  @Test
  void listenersDoNotInheritTheClassLoaderOfAPublishingThread() {
    var a = member("a", "orders");
    var loader = new CompletableFuture<ClassLoader>();
    a.listener = note -> loader.complete(Thread.currentThread().getContextClassLoader());
    var publishing = new Thread(() -> a.events.publish(note(1)));
    publishing.setContextClassLoader(ClassLoader.getPlatformClassLoader());

    publishing.start();

    assertThat(loader.join()).isSameAs(Thread.currentThread().getContextClassLoader());
  }
}
