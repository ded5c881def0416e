package io.memberlist.internal.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.memberlist.Problem;
import io.memberlist.internal.Ticking;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Work that an error has ended is started again, and is a problem of the node until it runs. */
class PulseTest {

  private final Network network = new Network(1);
  private final Member a = network.join("a");
  private final Member b = network.join("b");
  private boolean timerIsLost;
  private int ticks;

  private List<Problem> problemsAfter(int seconds) {
    for (int passed = 0; passed < seconds; passed += 5) {
      network.runSeconds(5);
      a.session.checkPulses();
    }
    return a.session.stalls();
  }

  private void tick() {
    if (!timerIsLost) {
      ticks++;
      a.channel.schedule(Duration.ofMillis(200), this::tick);
      ((Ticking) a.channel).ticked(this::tick);
    }
  }

  @Test
  void aSendLoopThatAFullHeapHasEndedRunsAgain() {
    network.runSeconds(1);
    a.heapIsFull = true;
    assertThatThrownBy(() -> a.send("one")).isInstanceOf(OutOfMemoryError.class);
    a.heapIsFull = false;
    a.send("two");

    assertThat(problemsAfter(35)).isEmpty();
    assertThat(b.heard).containsExactly("a:one", "a:two");
  }

  @Test
  void soDoesAHandler() {
    network.runSeconds(1);
    a.heapIsFull = true;
    assertThatThrownBy(() -> a.channel.execute(() -> {})).isInstanceOf(OutOfMemoryError.class);
    a.heapIsFull = false;
    b.send("one");

    assertThat(problemsAfter(10)).isEmpty();
    assertThat(a.heard).containsExactly("b:one");
  }

  @Test
  void soDoesALostTimer() {
    tick();
    timerIsLost = true;
    network.runSeconds(1);
    timerIsLost = false;
    assertThat(problemsAfter(35)).isEmpty();

    ticks = 0;
    problemsAfter(10);

    assertThat(ticks).isEqualTo(50);
  }

  @Test
  void theProblemEndsOnceTheLoopRunsAgain() {
    network.runSeconds(1);
    a.withoutWorkers = true;
    a.send("one");
    assertThat(problemsAfter(30)).isEmpty();
    assertThat(problemsAfter(5)).map(Problem::code).containsExactly(Problem.Code.PROTOCOL_STALLED);

    a.withoutWorkers = false;
    network.runSeconds(1);

    assertThat(a.session.stalls()).isEmpty();
  }

  @Test
  void anIdleLoopNeedsNoChecks() {
    a.send("one");

    assertThat(problemsAfter(600)).isEmpty();
    assertThat(a.session.checkPulses()).isFalse();
  }

  @Test
  void aLostTimerIsReportedUntilItsChannelIsClosed() {
    tick();
    assertThat(problemsAfter(60)).isEmpty();

    timerIsLost = true;

    assertThat(problemsAfter(35))
        .singleElement()
        .matches(problem -> problem.text().startsWith("The timer of channel c has not run"));
    a.channel.close();
    assertThat(problemsAfter(5)).isEmpty();
  }

  @Test
  void aPauseOfTheProcessDoesNotCount() {
    tick();

    network.now += Duration.ofHours(1).toNanos();
    a.session.checkPulses();

    assertThat(a.session.stalls()).isEmpty();
  }
}
