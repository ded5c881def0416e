package io.memberlist.internal.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.internal.core.Suspicions.Suspicion;
import io.memberlist.internal.table.MembershipView;
import io.memberlist.internal.timing.TimerQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The timer of one accusation (§11.3). */
class SuspicionTest {

  private static final long START = Duration.ofHours(1).toNanos();

  private final MembershipFixture node = MembershipFixture.node();
  private final ProtocolContext context = node.context;
  private final TimerQueue timers = context.timers;
  private final List<String> fired = new ArrayList<>();
  private long now = START;

  private final Suspicions suspicions =
      new Suspicions(
          context,
          (name, suspicion, at) ->
              fired.add(
                  name
                      + " after "
                      + (at - START) / 1_000_000
                      + " ms, "
                      + suspicion.confirmations()));

  private Suspicion start(int wanted, long minMillis, long maxMillis) {
    var suspicion = new Suspicion("me", wanted, minMillis * 1_000_000, maxMillis * 1_000_000, now);
    suspicions.start("a", suspicion, now);
    return suspicion;
  }

  private boolean confirm(String from) {
    return suspicions.confirm("a", suspicions.get("a"), from, now);
  }

  private void at(long millis) {
    now = START + millis * 1_000_000;
  }

  private void fire() {
    while (timers.nextDeadline() != Long.MAX_VALUE) {
      now = Math.max(now, timers.nextDeadline());
      timers.fireDue(now);
    }
  }

  @Test
  void anOverloadedNodeLeavesTimeToReadTheRefutation() {
    start(3, 500, 2000);
    node.hooks.overloadLateness = Duration.ofMillis(300).toNanos();

    fire();

    assertThat(fired).containsExactly("a after 3200 ms, 0");
  }

  @Test
  void unconfirmedItFiresAtTheMaximum() {
    start(3, 500, 2000);

    fire();

    assertThat(fired).containsExactly("a after 2000 ms, 0");
  }

  @Test
  void eachAccuserCountsOnceTheFirstNever() {
    start(3, 500, 2000);

    assertThat(confirm("me")).isFalse();
    assertThat(confirm("foo")).isTrue();
    assertThat(confirm("foo")).isFalse();
    fire();

    assertThat(fired).containsExactly("a after 1250 ms, 1");
  }

  @Test
  void moreConfirmationsShortenItToTheMinimum() {
    start(3, 500, 2000);
    confirm("foo");
    confirm("bar");
    assertThat(timers.nextDeadline() - START).isEqualTo(811_000_000);

    confirm("baz");
    assertThat(confirm("zoo")).isFalse();
    fire();

    assertThat(fired).containsExactly("a after 500 ms, 3");
  }

  @Test
  void confirmationsDoNotAddUp() {
    start(3, 500, 2000);
    at(25);
    confirm("foo");
    at(50);
    confirm("bar");
    at(75);
    confirm("baz");

    fire();

    assertThat(fired).containsExactly("a after 500 ms, 3");
  }

  @Test
  void firesOnlyOnce() {
    start(3, 500, 2000);
    fire();

    suspicions.restart(now);
    fire();

    assertThat(fired).hasSize(1);
    assertThat(suspicions.get("a")).isNull();
  }

  @Test
  void withoutWantedConfirmationsItFiresAtTheMinimum() {
    start(0, 25, 30_000);

    assertThat(confirm("foo")).isFalse();
    fire();

    assertThat(fired).containsExactly("a after 25 ms, 0");
  }

  @Test
  void lateConfirmationFiresAtOnceButNotInside() {
    start(1, 100, 30_000);
    at(200);

    assertThat(confirm("foo")).isTrue();
    assertThat(fired).isEmpty();
    fire();

    assertThat(fired).containsExactly("a after 200 ms, 1");
  }

  @Test
  void endedSuspicionLeavesNoTimer() {
    start(3, 500, 2000);

    suspicions.end("a");
    suspicions.end("a");

    assertThat(timers.nextDeadline()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void restartedSuspicionKeepsItsConfirmations() {
    start(3, 500, 2000);
    confirm("foo");
    at(1000);

    suspicions.restart(now);
    fire();

    assertThat(fired).containsExactly("a after 2250 ms, 1");
  }

  @Test
  void fewerPossibleAccusersShorten() {
    start(3, 500, 2000);
    confirm("foo");
    at(100);

    suspicions.changeAll(suspicion -> suspicion.expectAtMost(1), now);
    assertThat(timers.nextDeadline() - START).as("one of two").isEqualTo(1_053_000_000);
    suspicions.changeAll(suspicion -> suspicion.expectAtMost(0), now);
    fire();

    assertThat(fired).containsExactly("a after 500 ms, 1");
  }

  @Test
  void snapshotShowsAccusersAndDeadline() {
    start(3, 500, 2000);
    var before = suspicions.snapshot();
    long version = context.table.version();
    confirm("foo");

    assertThat(before.get("a").accusers()).containsExactly("me");
    assertThat(context.table.version()).isGreaterThan(version);
    assertThat(suspicions.snapshot().get("a"))
        .isEqualTo(new MembershipView.SuspicionView(List.of("me", "foo"), START + 1_250_000_000));
  }
}
