package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class JobTimesTest {

  private static Instant at(String time) {
    return Instant.parse("2026-03-02T" + time + ":00Z");
  }

  private static JobTimes startedAtOne(String schedule) {
    return new JobTimes(Schedule.parse(schedule), at("01:00"));
  }

  @Test
  void aCronJobWaitsFromTheDueTimeForWhichTheSchedulerHasNotCalled() {
    var times = startedAtOne("cron 0 0,30 2 * * * UTC");

    assertThat(times.waitingSince(at("01:59"), null)).isEmpty();
    assertThat(times.waitingSince(at("02:40"), null)).contains(at("02:00"));
  }

  @Test
  void dueTimesDuringItsOwnRunAreNotOwed() {
    var times = startedAtOne("cron @hourly UTC");
    times.called(at("02:00"));
    times.ended(at("04:10"));

    assertThat(times.waitingSince(at("04:20"), at("04:10"))).isEmpty();
    assertThat(times.nextCall()).contains(at("05:00"));
  }

  @Test
  void aDelayCountsFromTheEndAndARateFromTheStart() {
    var delay = startedAtOne("fixedDelay PT1H");
    var rate = startedAtOne("fixedRate PT1H");
    for (var times : new JobTimes[] {delay, rate}) {
      times.called(at("01:00"));
      times.ended(at("01:10"));
    }

    assertThat(delay.nextCall()).contains(at("02:10"));
    assertThat(rate.nextCall()).contains(at("02:00"));
  }

  @Test
  void aDueTimeWithoutATurnIsOwedUntilARunEndsAnywhere() {
    var times = startedAtOne("cron @hourly UTC");
    for (var due : new Instant[] {at("02:00"), at("03:00")}) {
      times.called(due);
      times.refused(due, false, at("01:01"));
    }

    assertThat(times.waitingSince(at("03:05"), at("01:01"))).contains(at("02:00"));
    assertThat(times.waitingSince(at("03:05"), at("03:02"))).isEmpty();
  }

  @Test
  void aDueTimeThatWasLeftToAnotherInstanceIsNotOwed() {
    var times = startedAtOne("cron @hourly UTC");
    times.called(at("02:00"));
    times.refused(at("02:00"), true, null);

    assertThat(times.waitingSince(at("02:05"), null)).isEmpty();
  }

  @Test
  void aPeriodicJobThatIsTakenOverIsDueAPeriodAfterItsLastRun() {
    var times = startedAtOne("fixedDelay PT6H");
    times.called(at("01:00"));
    times.refused(at("01:00"), false, null);

    assertThat(times.waitingSince(at("03:00"), at("00:30"))).isEmpty();
    assertThat(times.waitingSince(at("06:40"), at("00:30"))).contains(at("06:30"));
  }
}
