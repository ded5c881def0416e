package io.memberlist.internal.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.channel.ChannelHandler;
import io.memberlist.channel.Gap;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An {@code Error} that a node catches is a gap on all its channels, once the errors have ended.
 */
class ErrorGapsTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");

  private void throwInATask(Error error) {
    a.channel.execute(() -> {
      throw error;
    });
  }

  static Stream<Error> errors() {
    return Stream.of(new OutOfMemoryError(), new StackOverflowError(), new NoClassDefFoundError());
  }

  @ParameterizedTest
  @MethodSource("errors")
  void anotherChannelOfTheSameNodeIsToldTwoSecondsAfterTheLastError(Error error) {
    a.channels.open(
        "other",
        (_, _) -> {
          throw error;
        });
    var other = b.channels.open("other", (_, _) -> {});

    for (int i = 0; i < 3; i++) {
      other.send(new byte[1]);
      network.runSeconds(1.9);
    }
    assertThat(a.heard).isEmpty();
    network.runSeconds(0.2);
    assertThat(a.heard).containsExactly("a!RESTARTED");

    network.runSeconds(60);
    assertThat(a.heard).hasSize(1);
    assertThat(b.heard).isEmpty();
    assertThat(a.logged)
        .anyMatch(it -> it.contains("has caught") && it.contains(error.getClass().getSimpleName()));
  }

  @Test
  void anExceptionIsNoGap() {
    a.channel.execute(() -> {
      throw new IllegalStateException();
    });
    network.runSeconds(60);

    assertThat(a.heard).isEmpty();
  }

  @Test
  void aSelfCheckStandsInForATimerThatCouldNotBeSet() {
    a.timersFail = true;
    throwInATask(new OutOfMemoryError());
    network.runSeconds(1);
    a.timersFail = false;
    assertThat(a.session.checkPulses()).as("another check must follow").isTrue();

    network.runSeconds(5);
    a.session.checkPulses();
    network.runSeconds(1);

    assertThat(a.heard).containsExactly("a!RESTARTED");
  }

  @Test
  void aGapIsRepeatedForAHandlerThatLacksMemoryButNotForAFaultyOne() {
    var errors = new ArrayDeque<>(List.of(new OutOfMemoryError(), new AssertionError()));
    a.channels.open(
        "other",
        new ChannelHandler() {
          @Override
          public void received(String sender, byte[] message) {}

          @Override
          public void missed(Gap gap) {
            throw errors.size() > 1 ? errors.remove() : errors.element();
          }
        });

    throwInATask(new OutOfMemoryError());
    network.runSeconds(60);

    assertThat(a.heard).containsExactly("a!RESTARTED", "a!RESTARTED");
  }
}
