package io.memberlist.spring.internal.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.cluster.Job;
import io.memberlist.cluster.internal.coordinator.Period;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class JobTimesTest {

  private static final Instant NO_WAIT = at("00:00");
  private static final Period RATE = new Period(Duration.ofHours(1), true);
  private static final Period DELAY = new Period(Duration.ofHours(1), false);

  private static Instant at(String time) {
    return Instant.parse("2026-03-02T" + time + ":00Z");
  }

  private static JobTimes startedAtOne(String schedule) {
    return new JobTimes(Schedule.parse(schedule), at("01:00"));
  }

  private static Job.Run run(String from, String to) {
    return new Job.Run("other", at(from), Duration.between(at(from), at(to)), null);
  }

  private static void call(JobTimes times, String from, String to) {
    times.called(at(from));
    times.returned(at(to));
  }

  /** Returns a periodic job whose call at the start, at one o'clock, the election has kept. */
  private static JobTimes kept(Period period) {
    var times = startedAtOne((period.isRate() ? "fixedRate " : "fixedDelay ") + period.length());
    call(times, "01:00", "01:00");
    times.kept(at("01:00"), period);
    return times;
  }

  @Test
  void aCronJobWaitsFromTheDueTimeForWhichTheSchedulerHasNotCalled() {
    var times = startedAtOne("cron 0 0,30 2 * * * UTC");

    assertThat(times.waitingSince(at("01:59"), null, NO_WAIT)).isEmpty();
    assertThat(times.waitingSince(at("02:40"), null, NO_WAIT)).contains(at("02:00"));
  }

  @Test
  void dueTimesDuringItsOwnRunAreNotOwed() {
    var times = startedAtOne("cron @hourly UTC");
    times.called(at("02:00"));
    assertThat(times.nextCall(at("03:30"))).contains(at("04:00"));
    times.returned(at("04:10"));

    assertThat(times.waitingSince(at("04:20"), run("02:00", "04:10"), NO_WAIT)).isEmpty();
    assertThat(times.nextCall(at("04:20"))).contains(at("05:00"));
  }

  @Test
  void aDelayCountsFromTheEndAndARateFromTheStart() {
    var delay = startedAtOne("fixedDelay PT1H");
    var rate = startedAtOne("fixedRate PT1H");
    call(delay, "01:00", "01:10");
    call(rate, "01:00", "01:10");

    assertThat(delay.nextCall(at("01:20"))).contains(at("02:10"));
    assertThat(rate.nextCall(at("01:20"))).contains(at("02:00"));
  }

  @Test
  void aDueTimeWithoutATurnIsOwedUntilARunEndsAnywhere() {
    var times = startedAtOne("cron @hourly UTC");
    var last = run("01:00", "01:01");
    for (var due : new String[] {"02:00", "03:00"}) {
      call(times, due, due);
      times.refused(at(due), false, last);
    }

    assertThat(times.waitingSince(at("03:05"), last, NO_WAIT)).contains(at("02:00"));
    assertThat(times.waitingSince(at("03:05"), run("03:01", "03:02"), NO_WAIT)).isEmpty();
  }

  @Test
  void aDueTimeThatWasLeftToAnotherInstanceIsNotOwed() {
    var times = startedAtOne("cron @hourly UTC");
    call(times, "02:00", "02:00");
    times.refused(at("02:00"), true, null);

    assertThat(times.waitingSince(at("02:05"), null, NO_WAIT)).isEmpty();
  }

  @Test
  void aPeriodicJobThatIsTakenOverIsDueAPeriodAfterItsLastRunAndLateFromThen() {
    var last = run("00:40", "00:45");

    assertThat(kept(RATE).nextRun(at("01:10"), last, NO_WAIT)).contains(at("01:40"));
    assertThat(kept(RATE).waitingSince(at("01:39"), last, NO_WAIT)).isEmpty();
    assertThat(kept(RATE).waitingSince(at("01:50"), last, NO_WAIT)).contains(at("01:40"));
    assertThat(kept(DELAY).nextRun(at("01:10"), last, NO_WAIT)).contains(at("01:45"));
    assertThat(kept(DELAY).waitingSince(at("01:44"), last, NO_WAIT)).isEmpty();
    assertThat(kept(DELAY).waitingSince(at("01:50"), last, NO_WAIT)).contains(at("01:45"));
  }

  @Test
  void afterThatRunItKeepsItsPeriodUntilACallOfItsSchedulerRunsAtOnce() {
    var times = kept(DELAY);
    times.began();
    times.ended();
    var last = run("01:45", "01:50");

    assertThat(times.nextRun(at("01:55"), last, NO_WAIT)).contains(at("02:50"));
    assertThat(times.waitingSince(at("02:05"), last, NO_WAIT)).isEmpty();
    assertThat(times.waitingSince(at("02:55"), last, NO_WAIT)).contains(at("02:50"));

    call(times, "03:00", "03:01");
    times.granted();
    assertThat(times.nextRun(at("03:40"), run("03:30", "03:31"), NO_WAIT)).contains(at("04:01"));
  }

  @Test
  void aPeriodicJobThatHasNeverRunIsLateFromItsFirstCall() {
    assertThat(kept(RATE).waitingSince(at("01:05"), null, NO_WAIT)).contains(at("01:00"));
  }

  @Test
  void whatIsDueDuringAWaitIsNextAtItsEndAndLateOnlyFromThen() {
    var times = kept(RATE);
    var last = run("00:10", "00:15");
    var end = at("01:20");

    assertThat(times.waitingSince(at("01:19"), last, end)).isEmpty();
    assertThat(times.nextRun(at("01:19"), last, end)).contains(end);
    assertThat(times.waitingSince(at("01:21"), last, end)).contains(end);
  }

  @Test
  void whatTheSchedulerHasGotCountsAndNotWhatTheAnnotationSeemedToSay() {
    var times = startedAtOne("fixedRate PT1M");
    times.schedule.scheduled(Schedule.Part.periodic(RATE, at("01:30")));

    assertThat(times.waitingSince(at("01:29"), null, NO_WAIT)).isEmpty();
    assertThat(times.waitingSince(at("01:31"), null, NO_WAIT)).contains(at("01:30"));
    call(times, "01:31", "01:31");
    assertThat(times.nextCall(at("01:32"))).contains(at("02:31"));
  }
}
