package io.memberlist.spring.internal.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.memberlist.spring.internal.status.CacheStatus;
import io.memberlist.spring.internal.status.EventBacklog;
import io.memberlist.spring.internal.status.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReportCodecTest {

  private static final Instant TIME = Instant.ofEpochMilli(1000);

  private static final InstanceReport REPORT =
      new InstanceReport(
          "2",
          "1",
          new EventBacklog(3, Duration.ofMillis(4)),
          List.of(new InstanceReport.Trouble("C", "t", TIME)),
          List.of(
              new JobStatus(
                  "j", "s", "a", new JobStatus.Run("b", TIME, Duration.ofMillis(5), "E"))),
          List.of(new CacheStatus("c", List.of(new CacheStatus.Clear(TIME, "d", "r")))),
          Map.of("k", "v"),
          Map.of(),
          List.of(new InstanceReport.Owner("m", 7, "a")),
          List.of(),
          false);

  private static final String BYTES =
      "010001320001310100000000000000030000000000000004"
          + "0000000100014300017400000000000003e8"
          + "0000000100016a0100017301000161"
          + "0100016200000000000003e8000000000000000501000145"
          + "000000010001630000000100000000000003e8000164000172"
          + "0000000100016b000176"
          + "000000010100016d0000000701000161"
          + "00";

  @Test
  void theFormatStaysAndMayBeExtended() {
    assertThat(HexFormat.of().formatHex(ReportCodec.encode(REPORT))).isEqualTo(BYTES);
    assertThat(ReportCodec.decode(HexFormat.of().parseHex(BYTES + "0102"))).isEqualTo(REPORT);
  }

  private static InstanceReport withJob(JobStatus job) {
    return new InstanceReport(
        "2",
        "1",
        null,
        List.of(),
        List.of(job),
        List.of(),
        Map.of(),
        Map.of(),
        List.of(),
        List.of(),
        false);
  }

  @Test
  void theDetailsOfAJobFollowWhatTheFirstVersionReads() {
    var lost = new JobStatus.Run("b", TIME, Duration.ZERO, null, true);
    var report =
        withJob(
            new JobStatus(
                "j",
                "s",
                "a",
                lost,
                lost,
                JobStatus.Origin.FAILED_INSTANCE,
                TIME.plusSeconds(1),
                TIME.plusSeconds(2),
                TIME.plusSeconds(3),
                "k"));

    var bytes = ReportCodec.encode(report);

    assertThat(ReportCodec.decode(bytes)).isEqualTo(report);
    assertThat(ReportCodec.decode(Arrays.copyOf(bytes, bytes.length + 2))).isEqualTo(report);
    assertThat(ReportCodec.isTruncated(bytes)).isFalse();
    assertThat(bytes)
        .as("without the lost run, which the first version would take for a success")
        .startsWith(ReportCodec.encode(withJob(new JobStatus("j", "s", "a", null))));
  }

  @Test
  void aJobWithTheLongestDelayIsReportedWithoutANextRun() {
    var next = TIME.plusMillis(Long.MAX_VALUE);
    var origin = JobStatus.Origin.RUNNING_INSTANCE;
    var job = new JobStatus("j", "s", "a", null, null, origin, null, next, null, null);

    assertThat(ReportCodec.decode(ReportCodec.encode(withJob(job))))
        .isEqualTo(withJob(new JobStatus("j", "s", "a", null)));
  }

  @Test
  void furtherSettingsAndFailuresFollowWhatTheReleaseReads() {
    var failure =
        new Failure(
            "c", "10.0.0.3:7946", true, TIME.plusSeconds(9), "d", "a", Duration.ofMinutes(5));
    var report =
        new InstanceReport(
            REPORT.version(),
            REPORT.library(),
            REPORT.events(),
            REPORT.problems(),
            REPORT.jobs(),
            REPORT.caches(),
            REPORT.settings(),
            Map.of("further", ""),
            REPORT.owners(),
            List.of(failure),
            false);

    var bytes = ReportCodec.encode(report);

    assertThat(HexFormat.of().formatHex(bytes)).startsWith(BYTES);
    assertThat(ReportCodec.decode(bytes)).isEqualTo(report);
  }

  @Test
  void aReportThatIsCutOffIsNone() {
    var bytes = HexFormat.of().parseHex(BYTES);
    for (int length = 0; length < bytes.length; length++) {
      assertThat(ReportCodec.decode(Arrays.copyOf(bytes, length))).as("%d bytes", length).isNull();
    }
  }
}
