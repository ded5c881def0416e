package io.memberlist.spring.internal.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.overview.InstanceReport.Trouble;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.spring.internal.status.JobStatus.Origin;
import io.memberlist.spring.internal.status.JobStatus.Run;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What counts as a problem, given the reports of the instances a and b. */
class ProblemsTest {

  private static final Instant NOW = Instant.parse("2026-03-03T02:00:00Z");
  private static final long DAY = Duration.ofDays(1).toSeconds();

  private final Map<String, Reply> replies = new HashMap<>();

  private static Instant ago(long seconds) {
    return NOW.minusSeconds(seconds);
  }

  private static Run success(long ago) {
    return new Run("b", ago(ago), Duration.ZERO, null);
  }

  private static Run failure(long ago) {
    return new Run("b", ago(ago), Duration.ZERO, "Broken");
  }

  private static Run lost(long ago) {
    return new Run("b", ago(ago), Duration.ZERO, null, true);
  }

  private static JobStatus billing(Run last, Origin origin) {
    var schedule = origin == Origin.RUNNING_INSTANCE ? "daily" : null;
    return new JobStatus("billing", schedule, "a", last, null, origin, null, null, null, null);
  }

  private static JobStatus billing(Run last) {
    return billing(last, Origin.RUNNING_INSTANCE);
  }

  private static JobStatus active(String name, Instant running, Instant waiting, String behind) {
    return new JobStatus(
        name, "often", "a", null, null, Origin.RUNNING_INSTANCE, running, null, waiting, behind);
  }

  private void report(String name, EventBacklog events, List<Trouble> own, JobStatus... jobs) {
    var report =
        new InstanceReport(
            null,
            "1",
            events,
            own,
            List.of(jobs),
            List.of(),
            Map.of(),
            Map.of(),
            List.of(),
            List.of(),
            false);
    replies.put(name, Reply.of(ReportCodec.encode(report)));
  }

  private void report(String name, JobStatus... jobs) {
    report(name, null, List.of(), jobs);
  }

  private MergedReports merged() {
    return new MergedReports(replies, List.of(), List.of());
  }

  private List<String> problems() {
    return merged().problems("a", NOW, NOW).stream()
        .map(problem -> problem.get("code") + ": " + problem.get("text"))
        .toList();
  }

  @Test
  void aFailureCountsOnceUntilASuccessAndStaysInTheRow() {
    report("a", billing(failure(9 * DAY)));
    report("b", billing(failure(9 * DAY)));
    assertThat(problems()).containsExactly("JOB_FAILED: Job billing failed on b with Broken");

    report("a", billing(success(5)));
    assertThat(problems()).isEmpty();
    assertThat(merged().jobs().get(0).get("lastFailure").toString()).contains("Broken");
  }

  @Test
  void aLostRunCountsUnlessItsInstanceKnowsTheOutcome() {
    report("a", billing(lost(60)));
    report("b", billing(success(DAY)));
    assertThat(problems())
        .containsExactly("JOB_LOST: The last run of job billing was lost when b failed");

    report("b", billing(success(59)));
    assertThat(problems()).isEmpty();
    assertThat(merged().jobs().get(0)).doesNotContainKey("lastFailure");
  }

  @Test
  void aLostRunIsNoProblemWhileTheJobRunsOrAfterALaterSuccess() {
    report("a", billing(lost(600)));
    report("b", active("billing", ago(599), null, null));
    assertThat(problems()).isEmpty();

    report("b", billing(success(60)));
    assertThat(problems()).isEmpty();
    assertThat(merged().jobs().get(0).get("lastFailure").toString()).contains("LOST");
  }

  @Test
  void aJobIsRemovedOnlyIfNoInstanceKnowsBetter() {
    report("a", billing(failure(60), Origin.REMOVED));
    report("b", new JobStatus("billing", null, null, failure(60)));
    assertThat(problems()).isEmpty();
    assertThat(merged().jobs().get(0)).containsEntry("removed", true);

    report("b", billing(failure(9 * DAY), Origin.FAILED_INSTANCE));
    assertThat(problems()).hasSize(1);
  }

  @Test
  void aFailureOfRunOnceCountsForADay() {
    report("a", billing(failure(DAY - 1), Origin.RUN_ONCE));
    assertThat(problems()).hasSize(1);

    report("a", billing(failure(DAY), Origin.RUN_ONCE));
    assertThat(problems()).isEmpty();
  }

  @Test
  void aLongRunIsNoProblemUntilAnotherJobIsThirtySecondsLate() {
    var night = active("night", ago(DAY), null, null);
    report("a", night, active("mail", null, ago(29), "night"));
    report("b", active("night", null, null, null), active("mail", null, null, null));
    assertThat(problems()).isEmpty();
    assertThat(merged().jobs().get(1)).containsEntry("runningSince", "2026-03-02T02:00:00.000Z");

    report("a", night, active("mail", null, ago(30), "night"));
    assertThat(problems())
        .containsExactly(
            "JOB_LATE: Job mail has not started on a 30 s after it was due, because night holds the"
                + " scheduler");
  }

  @Test
  void jobsThatWaitForOneSchedulerAreOneProblem() {
    report("a", active("mail", null, ago(40), null), active("purge", null, ago(70), null));

    assertThat(problems())
        .containsExactly(
            "JOB_LATE: Jobs mail and purge have not started on a 70 s after the first was due");
    assertThat(merged().problems("a", NOW, NOW).get(0))
        .containsEntry("jobs", List.of("mail", "purge"));
  }

  @Test
  void aJobThatStillRunsOnAnotherInstanceIsNotLate() {
    report("a", active("mail", null, ago(40), null));
    report("b", active("mail", ago(50), null, null));

    assertThat(problems()).isEmpty();
  }

  @Test
  void aStuckListenerAndItsBacklogAreOneProblem() {
    report(
        "a",
        new EventBacklog(499, Duration.ofSeconds(22)),
        List.of(
            new Trouble("CALLBACK_BLOCKED", "The handler is stuck at Shop.java:12", ago(22)),
            new Trouble("PACKETS_LOST", "Packets were dropped", ago(5)),
            new Trouble("FALLING_BEHIND", "499 cluster events wait", ago(22))));

    assertThat(problems())
        .containsExactly(
            "FALLING_BEHIND: a is 499 events behind, the oldest for 22 s. a: The handler is stuck"
                + " at Shop.java:12",
            "PACKETS_LOST: a: Packets were dropped");
  }

  @Test
  void aLongTextIsWholeAndAnEndlessOneEndsAfterAWord() {
    var sentences = "It says what follows. ".repeat(30);
    report(
        "a",
        null,
        List.of(
            new Trouble("LONG", sentences, NOW),
            new Trouble("ENDLESS", "several ".repeat(300), NOW)));

    assertThat(problems().get(0)).endsWith("a: " + sentences);
    assertThat(problems().get(1)).endsWith(" several ...").hasSizeLessThan(1100);
  }

  @Test
  void aSettingThatAnotherVersionDoesNotKnowIsNoDifference() {
    reportSettings("a", Map.of("shards of mail", "8"), Map.of("new", "1"));
    reportSettings("b", Map.of(), Map.of());
    assertThat(merged().settings()).map(each -> each.get("name")).containsExactly("shards of mail");

    reportSettings("c", Map.of(), Map.of("new", ""));
    assertThat(merged().settings().getFirst().toString())
        .isEqualTo("{name=new, values=[{value=1, instances=[a]}, {instances=[c]}]}");
  }

  private void reportSettings(
      String name, Map<String, String> common, Map<String, String> further) {
    var report =
        new InstanceReport(
            null, "1", null, List.of(), List.of(), List.of(), common, further, List.of(), List.of(),
            false);
    replies.put(name, Reply.of(ReportCodec.encode(report)));
  }
}
