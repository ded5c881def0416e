package io.memberlist.internal.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.memberlist.channel.Channel;
import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.NodeWatcher;
import io.memberlist.metrics.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a channel offers besides messages, and how it answers mistakes. */
class OpenChannelTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");
  private final List<String> calls = new ArrayList<>();

  @Test
  void tasksAndTimersRunOnTheNodesClock() {
    a.channel.schedule(ofSeconds(2), () -> calls.add(a.channel.now().toString()));
    a.channel.schedule(ofSeconds(1), () -> calls.add("cancelled")).cancel();
    a.channel.schedule(Duration.ofSeconds(Long.MAX_VALUE), () -> calls.add("never"));
    a.channel.schedule(ofSeconds(-1), () -> calls.add("overdue"));
    a.channel.execute(() -> calls.add("at " + a.channel.nanoTime()));
    network.runSeconds(3);

    assertThat(calls).containsExactly("at 0", "overdue", "1970-01-01T00:00:02Z");
  }

  @Test
  void aTimerThatIsDueButHasNotBegunCanBeCancelled() {
    a.withoutWorkers = true;
    var timer = a.channel.schedule(ofSeconds(1), () -> calls.add("cancelled"));
    network.runSeconds(2);
    timer.cancel();
    a.withoutWorkers = false;
    network.runSeconds(1);

    assertThat(calls).isEmpty();
  }

  @Test
  void aHandlerThatIsCutOffWithinABatchIsLogged() {
    var slow = new Channel[1];
    slow[0] = b.channels.open("slow", (sender, message) -> slow[0].close());
    var channel = a.channels.open("slow", (sender, message) -> {});

    channel.send(new byte[1]);
    channel.send(new byte[1]);
    network.runSeconds(1);

    assertThat(b.logged)
        .contains("INFO Channel slow stopped before it had handled all messages from a");
  }

  @Test
  void messagesThatAreUnhandledWhenTheNodeStopsAreCounted() {
    b.channels.open("slow", (sender, message) -> b.kill());
    var channel = a.channels.open("slow", (sender, message) -> {});
    b.withoutWorkers = true;
    for (int batch = 0; batch < 2; batch++) {
      channel.send(new byte[1]);
      channel.send(new byte[1]);
      network.runSeconds(1);
    }

    b.withoutWorkers = false;
    network.runSeconds(1);

    assertThat(b.statistics.get(Metric.CHANNEL_RECEIVED)).isOne();
    assertThat(b.statistics.get(Metric.CHANNEL_DROPPED_STOPPED)).isEqualTo(3);
  }

  @Test
  void aWatcherFollowsTheNodeAndMaySayGoodbye() {
    a.channel.watch(
        new NodeWatcher() {
          @Override
          public void started() {
            calls.add("started");
          }

          @Override
          public void membersChanged() {
            calls.add("changed");
          }

          @Override
          public void stopping() {
            a.send("goodbye");
          }
        });
    network.join("c");
    network.join("d");
    network.runSeconds(1);
    network.join("e");
    a.stop();

    assertThat(calls).containsExactly("started", "changed", "changed");
    assertThat(b.heard).containsExactly("a:goodbye");
  }

  @Test
  void aWatcherIsToldOnceOfAllAbsencesThatWaitForIt() {
    a.channel.watch(
        new NodeWatcher() {
          @Override
          public void outOfTouch() {
            calls.add("out of touch");
          }
        });
    a.session.outOfTouch();
    a.session.outOfTouch();
    network.runSeconds(1);
    assertThat(calls).hasSize(1);

    a.session.outOfTouch();
    network.runSeconds(1);
    assertThat(calls).hasSize(2);
  }

  @Test
  void aWatcherIsToldOfSilencesThatWaitForItFromTheStartOfTheFirst() {
    a.channel.watch(
        new NodeWatcher() {
          @Override
          public void backInTouch(Duration silence) {
            calls.add(silence.toSeconds() + " s");
          }
        });
    network.runSeconds(20);
    a.withoutWorkers = true;
    a.session.backInTouch(ofSeconds(10).toNanos());
    network.runSeconds(5);
    a.session.backInTouch(ofSeconds(4).toNanos());
    a.withoutWorkers = false;
    network.runSeconds(5);
    a.session.backInTouch(ofSeconds(3).toNanos());
    network.runSeconds(1);

    assertThat(calls).containsExactly("15 s", "3 s");
  }

  @Test
  void aHandlerIsToldOnceThatASenderHasStoppedAfterItsLastMessage() {
    b.channels.open(
        "other",
        new ChannelHandler() {
          @Override
          public void received(String sender, byte[] message) {
            calls.add("message");
          }

          @Override
          public void senderStopped(String sender) {
            calls.add(sender + " stopped");
          }
        });
    var channel = a.channels.open("other", ChannelHandler.NONE);
    channel.send(new byte[1]);
    network.runSeconds(5);
    channel.send(new byte[1]);
    a.stop();
    network.runSeconds(5);

    assertThat(calls).containsExactly("message", "message", "a stopped");
  }

  @Test
  void aHandlerThatThrowsIsLoggedAndGetsTheNextMessage() {
    b.channels.open(
        "faulty",
        (sender, message) -> {
          calls.add(new String(message, UTF_8));
          throw new IllegalStateException("boom");
        });
    var channel = a.channels.open("faulty", a);

    channel.send("1".getBytes(UTF_8));
    channel.send("2".getBytes(UTF_8));
    network.runSeconds(1);

    assertThat(calls).containsExactly("1", "2");
    assertThat(b.logged).hasSize(2).allMatch(line -> line.contains("channel faulty failed"));
  }

  @Test
  void aFilterThatThrowsLeavesThatMemberOut() {
    a.channel.to(node -> 1 / (node.name().charAt(0) - 'a') > 0).send("x".getBytes(UTF_8));
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a:x");
    assertThat(a.logged).singleElement().asString().contains("filter of channel c failed for a");
  }

  @Test
  void aClosedChannelStillDeliversWhatItHasSent() {
    a.channel.send(List.of("a", "b"), "x".getBytes(UTF_8));
    a.channel.close();
    network.runSeconds(1);

    assertThat(b.heard).containsExactly("a:x");
    assertThat(a.heard).isEmpty();
    assertThatIllegalStateException().isThrownBy(() -> a.send("y")).withMessageContaining("closed");
  }

  @Test
  void aChannelOfAStoppedNodeRefusesMessagesAndDropsTasks() {
    var neverStarted = new Channels().open("c", a);
    a.stop();

    for (var channel : List.of(neverStarted, a.channel)) {
      channel.execute(() -> calls.add("task"));
      channel.schedule(Duration.ZERO, () -> calls.add("timer")).cancel();
      network.runSeconds(1);

      assertThat(calls).isEmpty();
      assertThat(channel.isRunning()).isFalse();
      assertThat(channel.flush(ofSeconds(1))).isFalse();
      assertThat(channel.backlog()).isZero();
      assertThat(channel.nanoTime()).isZero();
      assertThat(channel.now()).isEqualTo(Instant.EPOCH);
      assertThatIllegalStateException()
          .isThrownBy(() -> channel.send(new byte[1]))
          .withMessage("channel \"c\" needs its node, which is not running");
    }
  }

  @Test
  void aNameIsValidAndOpenOnce() {
    for (var name : List.of("", "x".repeat(129), "\ud83c")) {
      assertThatIllegalArgumentException().isThrownBy(() -> a.channels.open(name, a));
    }
    assertThatIllegalStateException()
        .isThrownBy(() -> a.channels.open("c", a))
        .withMessageContaining("already open");
  }

  @Test
  void aMessageTooLargeForTheBacklogNamesTheSetting() {
    network.backlogBytes = 100_000;
    var small = network.join("small");

    small.channel.send(new byte[75_000]);
    network.runSeconds(1);

    assertThat(a.heard).hasSize(1).noneMatch(line -> line.contains("!"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> small.channel.send(new byte[75_001]))
        .withMessageContainingAll(
            "75001",
            "takes 75000",
            "raise memberlist.channels.backlog-bytes",
            "channels.backlogBytes) from 100000");
  }

  @Test
  void aMessageForANameThatNeverBecomesAMemberIsLoggedAndCounted() {
    a.channel.send("nobody", new byte[1]);
    network.runSeconds(61);

    assertThat(a.statistics.get(Metric.CHANNEL_DROPPED_EXPIRED)).isOne();
    assertThat(a.logged)
        .containsExactly(
            "WARN Channel c dropped messages for nobody: no member had that name within 60 s");
  }

  @Test
  void namesThatAreNoMembersAreForgottenManyAtATime() {
    for (int i = 0; i < 1_000; i++) {
      a.channel.send("nobody-" + i, new byte[1]);
      network.runSeconds(0.001);
    }
    network.runSeconds(61);
    long rounds = a.tasks;

    network.runSeconds(15);

    assertThat(a.tasks - rounds).as("rounds, each of which looks at all names").isLessThan(5);
    assertThat(network.isIdle()).isTrue();
  }
}
