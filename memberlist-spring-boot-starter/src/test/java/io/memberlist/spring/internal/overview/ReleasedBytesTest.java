package io.memberlist.spring.internal.overview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.memberlist.channel.Channel;
import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.JobStatus;
import io.memberlist.test.VirtualCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Questions and reports as the release writes them. Members exchange them during an upgrade, so a
 * new format adds a sample and changes none.
 */
class ReleasedBytesTest {

  private static final HexFormat HEX = HexFormat.of();
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Instant TIME = Instant.ofEpochMilli(1000);
  private static final String NUMBER = "0000000000000102";
  private static final String KEY = "6bc3b6";

  private static final String FULL_REPORT =
      "010001320001310100000000000000030000000000000004"
          + "0000000100014300017400000000000003e8"
          + "0000000100016a0100017301000161"
          + "0100016200000000000003e8000000000000000501000145"
          + "000000010001630000000100000000000003e8000164000172"
          + "0000000100016b000176"
          + "000000010100016d0000000701000161"
          + "00";

  /** It has no optional value, and says that entries were left out. */
  private static final String SPARSE_REPORT =
      "000001310000000000"
          + "0000000100016a000000"
          + "0000000000000000"
          + "00000001000000000000"
          + "01";

  /** What follows {@link #SPARSE_REPORT} if its job has every detail. */
  private static final String JOB_DETAILS =
      "4a0000000100000000"
          + "0100016100000000000003e800000000000000000001"
          + "0100016200000000000003e800000000000000050100014500"
          + "000f4641494c45445f494e5354414e4345"
          + "0100000000000003e90100000000000003ea0100000000000003eb"
          + "0100016b";

  private final VirtualCluster cluster = VirtualCluster.of(1).nodes(2).joined();
  private final List<String> heard = new ArrayList<>();
  private final Channel released =
      cluster
          .node("node-2")
          .memberlist()
          .channel("memberlist.overview", (sender, bytes) -> heard.add(HEX.formatHex(bytes)));
  private final ReportChannel current =
      ReportChannel.open(
          cluster.node("node-1").memberlist(),
          key -> key.equals("kö") ? new byte[] {9} : new byte[0]);

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aQuestionGetsAReport() {
    released.send("node-1", HEX.parseHex("01" + NUMBER + KEY));

    assertThat(awaitMessage()).isEqualTo("02" + NUMBER + "09");
  }

  @Test
  void aFullReport() {
    var report = assertReleased(FULL_REPORT);

    assertThat(report.version()).isEqualTo("2");
    assertThat(report.library()).isEqualTo("1");
    assertThat(report.events()).isEqualTo(new EventBacklog(3, Duration.ofMillis(4)));
    assertThat(report.problems()).containsExactly(new InstanceReport.Trouble("C", "t", TIME));
    assertThat(report.jobs())
        .extracting(JobStatus::name, JobStatus::schedule, JobStatus::instance, JobStatus::lastRun)
        .containsExactly(
            tuple("j", "s", "a", new JobStatus.Run("b", TIME, Duration.ofMillis(5), "E")));
    assertThat(report.caches())
        .containsExactly(new CacheStatus("c", List.of(new CacheStatus.Clear(TIME, "d", "r"))));
    assertThat(report.settings()).isEqualTo(Map.of("k", "v"));
    assertThat(report.owners()).containsExactly(new InstanceReport.Owner("m", 7, "a"));
    assertThat(report.truncated()).isFalse();
  }

  @Test
  void aSparseReport() {
    var report = assertReleased(SPARSE_REPORT);

    assertThat(report.version()).isNull();
    assertThat(report.events()).isNull();
    assertThat(report.jobs())
        .extracting(JobStatus::name, JobStatus::schedule, JobStatus::instance, JobStatus::lastRun)
        .containsExactly(tuple("j", null, null, null));
    assertThat(report.owners()).containsExactly(new InstanceReport.Owner(null, 0, null));
    assertThat(report.truncated()).isTrue();
  }

  @Test
  void theDetailsOfAJob() {
    var job = assertReleased(SPARSE_REPORT + JOB_DETAILS).jobs().get(0);

    assertThat(job.lastRun()).isEqualTo(new JobStatus.Run("a", TIME, Duration.ZERO, null, true));
    assertThat(job.lastFailure())
        .isEqualTo(new JobStatus.Run("b", TIME, Duration.ofMillis(5), "E"));
    assertThat(job.origin()).isEqualTo(JobStatus.Origin.FAILED_INSTANCE);
    assertThat(job.runningSince()).isEqualTo(TIME.plusMillis(1));
    assertThat(job.nextRun()).isEqualTo(TIME.plusMillis(2));
    assertThat(job.waitingSince()).isEqualTo(TIME.plusMillis(3));
    assertThat(job.blockedBy()).isEqualTo("k");
  }

  @Test
  void originsTravelByName() {
    assertThat(JobStatus.Origin.values())
        .extracting(Enum::name)
        .contains("RUNNING_INSTANCE", "FAILED_INSTANCE", "REMOVED", "RUN_ONCE");
  }

  /** The release ignores what follows a report, so that is where new fields go. */
  private InstanceReport assertReleased(String hex) {
    var report = Objects.requireNonNull(replyWith("02", hex).report());
    assertThat(HEX.formatHex(ReportCodec.encode(report))).startsWith(hex);
    return report;
  }

  private Reply replyWith(String type, String body) {
    var replies = current.ask(List.of("node-2"), "kö");
    var question = awaitMessage();
    assertThat(question).matches("01.{16}" + KEY);

    released.send("node-1", HEX.parseHex(type + question.substring(2, 18) + body));
    cluster.awaitUntil(replies::isDone, LIMIT);
    return replies.join().get("node-2");
  }

  private String awaitMessage() {
    cluster.awaitUntil(() -> !heard.isEmpty(), LIMIT);
    return heard.get(0);
  }
}
