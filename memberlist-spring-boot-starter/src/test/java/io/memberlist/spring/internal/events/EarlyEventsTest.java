package io.memberlist.spring.internal.events;

import static io.memberlist.spring.internal.events.EventMember.note;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.memberlist.Memberlist;
import io.memberlist.spring.autoconfigure.MemberlistAutoConfiguration;
import io.memberlist.spring.autoconfigure.SeedProvider;
import io.memberlist.spring.internal.events.ClusterEventCounts.Outcome;
import io.memberlist.spring.internal.events.EventLifecycleTest.Ears;
import io.memberlist.spring.internal.events.EventMember.Note;
import io.memberlist.spring.internal.node.lifecycle.Moment;
import io.memberlist.spring.test.Peers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Events that are published before the node has started. */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
@Tag("sockets")
class EarlyEventsTest {

  private final Peers peers = new Peers();
  private final EventMember other = new EventMember(peers.start("other", config -> config));
  private final String seed = other.node.localNode().addressText();
  private final Ears ears = new Ears();
  private final AtomicReference<ClusterEvents> events = new AtomicReference<>();

  private final ApplicationContextRunner alone =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  MemberlistAutoConfiguration.class,
                  MemberlistClusterEventsAutoConfiguration.class))
          .withClassLoader(new FilteredClassLoader("tools.jackson", "com.fasterxml"))
          .withPropertyValues(
              "memberlist.name=app",
              "memberlist.bind-addr=127.0.0.1",
              "memberlist.bind-port=0",
              "memberlist.gossip-interval=10ms",
              "memberlist.leave.propagation-delay=0")
          .withBean(Ears.class, () -> ears);

  private final ApplicationContextRunner joining =
      alone.withPropertyValues("memberlist.join.seeds=" + seed);

  @AfterEach
  void end() {
    peers.close();
  }

  private ApplicationContextRunner publishing(
      ApplicationContextRunner runner, Moment moment, Consumer<ClusterEvents> work) {
    return moment.addTo(
        runner,
        beans -> {
          events.set(beans.getBean(ClusterEvents.class));
          return () -> work.accept(events.get());
        });
  }

  private long count(Outcome outcome) {
    return events.get().counts().get(outcome);
  }

  @Test
  void theyWaitForTheJoinAndLaterOnesStayBehindThem(CapturedOutput output) {
    var seeds = new CompletableFuture<List<String>>();
    var runner = alone.withBean(SeedProvider.class, () -> seeds::join);

    publishing(
            runner,
            Moment.POST_CONSTRUCT,
            publisher -> {
              publisher.publish(note(1));
              publisher.to(other.node.localNode()).publish(note(2));
            })
        .run(context -> {
          events.get().publish(note(3));
          assertThat(ears.heard).isEmpty();

          seeds.complete(List.of(seed));

          await().until(() -> other.heard().size() == 3 && ears.heard.size() == 2);
        });

    assertThat(other.heard()).containsExactly(1, 2, 3);
    assertThat(ears.heard).containsExactly(1, 3);
    assertThat(count(Outcome.PUBLISHED)).isEqualTo(3);
    assertThat(count(Outcome.UNSENT)).isZero();
    assertThat(output).doesNotContain("WARN");
  }

  @Test
  void withoutSeedsTheyAreDeliveredAtTheStart() {
    publishing(alone, Moment.POST_CONSTRUCT, publisher -> publisher.publish(note(1)))
        .run(context -> await().until(() -> ears.heard.equals(List.of(1))));
  }

  @Test
  void aRunThatEndsAtOnceDeliversThem() {
    publishing(joining, Moment.POST_CONSTRUCT, publisher -> publisher.publish(note(1)))
        .run(context -> assertThat(context).hasNotFailed());

    await().until(() -> other.heard().equals(List.of(1)));
  }

  @ParameterizedTest
  @EnumSource(names = {"POST_CONSTRUCT", "START_OF_A_LIFECYCLE_BEAN"})
  void aStartThatFailsCountsAndLogsThem(Moment moment, CapturedOutput output) {
    publishing(
            joining,
            moment,
            publisher -> {
              publisher.publish(note(1));
              publisher.publish(note(2));
              throw new IllegalArgumentException("the import is broken");
            })
        .run(context -> assertThat(context).hasFailed());

    assertThat(count(Outcome.UNSENT)).isEqualTo(2);
    assertThat(output).contains("2 cluster events that were published during the start");
    assertThatIllegalStateException().isThrownBy(() -> events.get().publish(note(3)));
  }

  @Test
  void moreThanTheBacklogDropsTheOldestAndTellsEveryListener(CapturedOutput output) {
    var text = "x".repeat(100_000);

    publishing(
            joining.withPropertyValues("memberlist.channels.backlog-bytes=1MB"),
            Moment.POST_CONSTRUCT,
            publisher -> {
              assertThat(publisher.awaitRoom(Duration.ofDays(1))).isTrue();
              IntStream.rangeClosed(1, 13).forEach(n -> publisher.publish(new Note(n, text)));
              assertThat(publisher.awaitRoom(Duration.ofDays(1))).isFalse();
            })
        .run(context -> await().until(() -> other.heard().contains(13) && ears.heard.contains(13)));

    assertThat(other.heard()).containsExactly("app DROPPED", 4, 5, 6, 7, 8, 9, 10, 11, 12, 13);
    assertThat(ears.heard).isEqualTo(other.heard());
    assertThat(count(Outcome.DROPPED)).isEqualTo(3);
    assertThat(output).contains("oldest are dropped", "memberlist.channels.backlog-bytes");
  }

  @Test
  void aLifecycleBeanMayPublishAgainWhenAStoppedContextStarts() {
    var starts = new AtomicInteger();

    publishing(
            joining,
            Moment.START_OF_A_LIFECYCLE_BEAN,
            publisher -> publisher.publish(note(starts.incrementAndGet())))
        .run(context -> {
          context.stop();
          assertThat(context.getBean(Memberlist.class).status())
              .isEqualTo(Memberlist.Status.STOPPED);
          assertThatIllegalStateException().isThrownBy(() -> events.get().publish(note(0)));

          context.start();

          await().until(() -> other.heard().contains(2));
        });
  }

  @Test
  void aNodeThatIsStartedByHandRefusesThem() {
    publishing(
            joining.withPropertyValues("memberlist.auto-startup=false"),
            Moment.POST_CONSTRUCT,
            publisher -> publisher.publish(note(1)))
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("memberlist.auto-startup=false"));
  }

  @Test
  void aNodeThatWasStoppedByHandRefusesEvents() {
    publishing(joining, Moment.POST_CONSTRUCT, publisher -> publisher.publish(note(1)))
        .run(context -> {
          context.getBean(Memberlist.class).shutdown();

          assertThatIllegalStateException()
              .isThrownBy(() -> events.get().publish(note(2)))
              .withMessageContaining("not running");
        });
  }
}
