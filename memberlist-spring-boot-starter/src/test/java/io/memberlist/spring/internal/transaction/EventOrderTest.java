package io.memberlist.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Events keep their order behind the holds before them, and no hold lasts for ever. */
class EventOrderTest {

  private final List<Runnable> timers = new ArrayList<>();
  private final List<String> sent = new ArrayList<>();
  private final EventOrder order =
      new EventOrder(
          new CommitRepeats(_ -> {}),
          (_, task) -> {
            timers.add(task);
            return () -> timers.remove(task);
          });

  private void send(String event) {
    order.send(() -> sent.add(event));
  }

  @Test
  void anEventWaitsOnlyForTheHoldsBeforeIt() {
    send("free");
    var first = order.hold();
    send("first");
    var second = order.hold();
    send("second");
    var third = order.hold();
    send("third");

    second.run();
    assertThat(sent).containsExactly("free");
    first.run();
    assertThat(sent).containsExactly("free", "first", "second");
    third.run();
    send("last");

    assertThat(sent).containsExactly("free", "first", "second", "third", "last");
    assertThat(timers).isEmpty();
    assertThat(order.overtakingEvents()).isZero();
  }

  @Test
  void aHoldThatLastsTooLongIsEndedAndCounted() {
    var release = order.hold();
    send("held");

    timers.getFirst().run();
    assertThat(sent).containsExactly("held");
    release.run();

    assertThat(sent).containsExactly("held");
    assertThat(order.overtakingEvents()).isOne();
  }
}
